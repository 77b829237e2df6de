// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j: the queue is lock-free: a call completes even if another thread has stopped in the middle of
// its own call. Also, no call gets slower as the queue grows.
#include <testkit/catch.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/deferred.hpp>
#include <patina/queue.hpp>

#include <unistd.h>

#include <atomic>

using namespace testkit;

namespace queue_progress {

// A replacement for the collector that runs all deferred calls in its destructor. It is safe to
// interrupt at any point, and to use from the code that interrupts it.
class LateEpochs {
 public:
  struct Guard {
    LateEpochs& epochs;

    ~Guard() {}  // avoids the compiler's warning about an unused guard
    template <class F>
    void defer(F f) {
      auto* const call = new Call{patina::Deferred(f)};
      call->next = epochs.newest_.exchange(call);
    }
  };

  ~LateEpochs() {
    for (Call* call = newest_; call != nullptr; delete std::exchange(call, call->next))
      call->deferred();
  }
  Guard pin() { return {*this}; }

 private:
  struct Call {
    patina::Deferred deferred;
    Call* next = nullptr;
  };
  std::atomic<Call*> newest_{nullptr};
};

using Queue = patina::LinkedQueue<int, LateEpochs>;

static void call(Queue& queue, std::string_view name) {
  if (name == "push") queue.push(1);
  if (name == "pop") static_cast<void>(queue.pop());
  if (name == "is_empty") static_cast<void>(queue.is_empty());
}

constexpr int exit_of_waiting = 7;

// Interrupts the call `stopped` at each basic block in turn, and runs the call `overtaking` there.
// This simulates a thread that runs while another thread is suspended.
static void overtake_everywhere(int length, const char* stopped, const char* overtaking) {
  bool was_reached = true;
  for (std::uint64_t block = 1; std::exchange(was_reached, false); ++block) {
    Queue queue;
    for (int i = 0; i < length; ++i) queue.push(i);
    const auto overtake = [&] {
      was_reached = true;
      interrupt_at_block(
          100'000, [&] { call(queue, overtaking); }, [] { ::_exit(exit_of_waiting); });
    };
    interrupt_at_block(
        block, [&] { call(queue, stopped); }, overtake);
  }
}

}  // namespace queue_progress

TEST_CASE("2j.23 No call on a queue waits for a thread that has stopped in the middle of its own",
          "[2j.23]") {
  using namespace queue_progress;
  static_cast<void>(Queue().is_empty());
  for (const char* stopped : {"push", "pop"}) {
    for (const char* overtaking : {"push", "pop", "is_empty"}) {
      step(std::string("stop a ") + stopped + " at each place in turn, and call " + overtaking);
      const Death death = death_of([&] {
        for (const int length : {0, 1, 2}) overtake_everywhere(length, stopped, overtaking);
      });
      if (death.how == Death::How::exited && death.status == exit_of_waiting)
        return check(false, "the call ends, although the stopped one does not go on");
      if (death.how != Death::How::returned) return broke_rule(death.describe());
    }
  }
  // The contract: "A thread that finds the tail behind the last node moves it itself."
  check_work([](Meter& meter) {
    Queue queue;
    for (const char* name : {"push", "is_empty", "pop"})
      meter.each(name, [&](int) { call(queue, name); });
  });
}
