// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "profiler.hpp"

#include "function_names.hpp"

#include <patina/oneshot.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>
#include <utility>

#include <sys/time.h>
#include <unwind.h>

namespace patina::app {
namespace {

constexpr std::size_t depth_max = 96, stacks_max = 8192;

// Addresses, the innermost function's first.
struct RawStack {
  std::array<std::uintptr_t, depth_max> addresses;
  std::size_t size = 0;
};

struct Notes {
  std::array<RawStack, stacks_max> stacks;
  std::atomic<std::size_t> count{0};  // may go beyond the last one: these are lost
};

// What the handler uses. It may run on several threads at the same time, and allocates nothing.
std::atomic<Notes*> notes{nullptr};
std::atomic<int> noting{0};
static_assert(std::atomic<Notes*>::is_always_lock_free);

_Unwind_Reason_Code note_frame(_Unwind_Context* context, void* data) {
  RawStack& stack = *static_cast<RawStack*>(data);
  int is_interrupted = 0;  // otherwise the address is the one behind a call
  const std::uintptr_t address = _Unwind_GetIPInfo(context, &is_interrupted);
  if (address == 0 || stack.size == depth_max) return _URC_END_OF_STACK;
  stack.addresses[stack.size++] = is_interrupted == 0 ? address - 1 : address;
  return _URC_NO_REASON;
}

void note_stack(int) {
  const int error = errno;
  ++noting;
  if (Notes* const open = notes.load()) {
    const std::size_t place = open->count++;
    if (place < stacks_max) _Unwind_Backtrace(note_frame, &open->stacks[place]);
  }
  --noting;
  errno = error;
}

void set_timer(suseconds_t microseconds) {
  const itimerval every{{0, microseconds}, {0, microseconds}};
  ::setitimer(ITIMER_PROF, &every, nullptr);
}

// The signals come as long as it lives: also if the task that holds it is dropped.
class Recording {
 public:
  explicit Recording(Notes& open) {
    RawStack first;
    _Unwind_Backtrace(note_frame, &first);  // it may allocate the first time: not in the handler
    struct sigaction action {};
    action.sa_handler = note_stack;
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGPROF, &action, nullptr);
    notes = &open;
    set_timer(10'000);
  }
  Recording(const Recording&) = delete;
  Recording& operator=(const Recording&) = delete;
  // The handler stays: a signal that is still on its way would end the process without it.
  ~Recording() {
    set_timer(0);
    notes = nullptr;
    while (noting != 0) std::this_thread::yield();
  }
};

// The two innermost frames are the handler, and the system's call of it.
seeing::Profile named(const Notes& taken) {
  static constexpr std::size_t own_frames = 2;
  FunctionNames names;
  seeing::Profile profile;
  const std::size_t count = std::min(taken.count.load(), stacks_max);
  for (std::size_t i = 0; i < count; ++i) {
    const RawStack& raw = taken.stacks[i];
    seeing::Stack stack;
    for (std::size_t k = raw.size; k > own_frames; --k)
      stack.push_back(names.at(raw.addresses[k - 1]));
    if (!stack.empty()) ++profile[std::move(stack)];
  }
  return profile;
}

}  // namespace

Task<std::optional<seeing::Profile>> Profiler::take(std::chrono::seconds time) {
  if (is_taking_) co_return std::nullopt;
  is_taking_ = true;
  const auto taken = std::make_shared<Notes>();
  {
    const Recording recording(*taken);
    co_await sleep_for(time);
  }
  auto [sender, receiver] = oneshot<seeing::Profile>();
  const auto waiting = std::make_shared<OneshotSender<seeing::Profile>>(std::move(sender));
  const auto profile = std::make_shared<seeing::Profile>();
  offload_.start(
      [taken, profile] { *profile = named(*taken); },
      [waiting, profile] { static_cast<void>(std::move(*waiting).send(std::move(*profile))); });
  auto answer = co_await receiver;
  is_taking_ = false;
  if (!answer.has_value()) co_return std::nullopt;  // the node is ending
  co_return std::move(answer.value());
}

}  // namespace patina::app
