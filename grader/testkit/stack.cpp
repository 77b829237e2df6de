// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/channel.hpp>
#include <testkit/stack.hpp>

#include <link.h>
#include <signal.h>
#include <unistd.h>
#include <unwind.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <exception>
#include <string_view>

namespace testkit {
namespace {

constexpr std::size_t frames_max = 64;
constexpr std::array deaths = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};
constexpr int question = SIGUSR2;  // the supervisor's, before it ends the process
constexpr int sampling = SIGURG;   // the supervisor's too, many times, at the time limit

alignas(16) char signal_stack[64 * 1024];  // a stack that has overflowed has no room for a handler

// Of the program itself: libraries are nobody's own code.
struct Image {
  std::uintptr_t base = 0;  // what the system adds to the addresses in the file
  std::uintptr_t begin = 0;
  std::uintptr_t end = 0;
};

int take_program(dl_phdr_info* info, std::size_t, void* data) {
  Image& image = *static_cast<Image*>(data);
  image.base = info->dlpi_addr;
  for (int i = 0; i < info->dlpi_phnum; ++i) {
    const auto& part = info->dlpi_phdr[i];
    if (part.p_type != PT_LOAD || (part.p_flags & PF_X) == 0) continue;
    image.begin = image.base + part.p_vaddr;
    image.end = image.begin + part.p_memsz;
  }
  return 1;  // it comes first
}

const Image& image() {
  static const Image found = [] {
    Image program;
    ::dl_iterate_phdr(take_program, &program);
    return program;
  }();
  return found;
}

// An address in a copy of the program's plugin is told as its offset there, plus this.
constexpr std::uintptr_t plugin_mark = std::uintptr_t{1} << 60;
bool has_plugin = false;

int mark_if_in_plugin(dl_phdr_info* info, std::size_t size, void* data) {
  if (std::string_view(info->dlpi_name).find("/plugin-") == std::string_view::npos) return 0;
  std::uintptr_t& address = *static_cast<std::uintptr_t*>(data);
  Image plugin;
  take_program(info, size, &plugin);
  if (address < plugin.begin || address >= plugin.end) return 0;
  address = address - plugin.base + plugin_mark;
  return 1;
}

struct Callers {
  std::array<std::uintptr_t, frames_max> addresses{};
  std::size_t count = 0;

  void add(std::uintptr_t address) { addresses[count++] = address; }
};

struct Addresses {
  std::array<char, frames_max * 17> text{};
  std::size_t size = 0;

  explicit Addresses(const Callers& callers) {
    for (std::size_t i = 0; i < callers.count; ++i) add(callers.addresses[i]);
  }

  void add(std::uintptr_t address) {
    if (size > 0) text[size++] = ' ';
    int shift = 60;
    while (shift > 0 && (address >> shift) == 0) shift -= 4;
    for (; shift >= 0; shift -= 4) text[size++] = "0123456789abcdef"[(address >> shift) & 15];
  }
};

_Unwind_Reason_Code take_frame(_Unwind_Context* context, void* data) {
  Callers& callers = *static_cast<Callers*>(data);
  int is_interrupted = 0;  // else a call, after which the address stands
  std::uintptr_t address = _Unwind_GetIPInfo(context, &is_interrupted);
  if (address == 0) return _URC_END_OF_STACK;
  if (is_interrupted == 0) --address;
  if (address >= image().begin && address < image().end)
    callers.add(address - image().base);
  else if (has_plugin && ::dl_iterate_phdr(mark_if_in_plugin, &address) != 0)
    callers.add(address);
  return callers.count < frames_max ? _URC_NO_REASON : _URC_END_OF_STACK;
}

constexpr std::string_view plain_end = "\"}\n";
constexpr std::string_view sample_end = "\",\"sample\":1}\n";
constexpr std::string_view thrown_end = "\",\"thrown\":1}\n";
static_assert(thrown_end.size() <= sample_end.size());

void send_stack(const Callers& callers, std::string_view end) {
  const Addresses addresses(callers);
  constexpr std::string_view begin = R"({"t":"stack","callers":")";
  std::array<char, begin.size() + addresses.text.size() + sample_end.size()> line{};
  std::size_t size = begin.copy(line.data(), begin.size());
  size += std::string_view(addresses.text.data(), addresses.size).copy(&line[size], addresses.size);
  size += end.copy(&line[size], end.size());
  send_line({line.data(), size});
}

void tell_stack(bool is_sample = false) {
  Callers callers;
  _Unwind_Backtrace(take_frame, &callers);
  send_stack(callers, is_sample ? sample_end : plain_end);
}

// Threads share these, because a future may carry an exception to another thread. All accesses are
// relaxed: a lock would order the threads, and so hide the learner's races from ThreadSanitizer.
struct Throw {
  std::atomic<const void*> exception;
  std::array<std::atomic<std::uintptr_t>, frames_max> addresses;  // 0 after the last one
};
constinit std::array<Throw, 16> last_throws{};
constinit std::atomic<std::size_t> throw_count{0};

// An exception_ptr holds nothing but the address of its exception.
const void* handled_exception() {
  const std::exception_ptr handled = std::current_exception();
  const void* address = nullptr;
  static_assert(sizeof handled == sizeof address);
  std::memcpy(&address, static_cast<const void*>(&handled), sizeof address);
  return address;
}

void on_death(int signal, siginfo_t*, void*) {
  tell_stack();
  ::signal(signal, SIG_DFL);
  ::raise(signal);
}

void on_sampling(int, siginfo_t*, void*) {
  const int error = errno;
  tell_stack(true);
  errno = error;
}

void on_question(int, siginfo_t*, void*) {
  tell_stack();
  for (;;) ::pause();  // what made the supervisor ask does not go on
}

}  // namespace

std::string addresses_here() {
  Callers callers;
  _Unwind_Backtrace(take_frame, &callers);
  const Addresses addresses(callers);
  return {addresses.text.data(), addresses.size};
}

void note_throw(const void* exception) {
  constexpr auto relaxed = std::memory_order_relaxed;
  if (!is_connected()) return;
  Callers callers;
  _Unwind_Backtrace(take_frame, &callers);
  Throw& noted = last_throws[throw_count.fetch_add(1, relaxed) % last_throws.size()];
  for (std::size_t i = 0; i < frames_max; ++i)
    noted.addresses[i].store(callers.addresses[i], relaxed);
  noted.exception.store(exception, relaxed);
}

// The newest comes first, since an older exception may have had the same address.
void tell_throw() {
  constexpr auto relaxed = std::memory_order_relaxed;
  if (!is_connected()) return;
  const void* const exception = handled_exception();
  const std::size_t count = throw_count.load(relaxed);
  for (std::size_t age = 1; age <= last_throws.size() && exception != nullptr; ++age) {
    const Throw& noted = last_throws[(count - age) % last_throws.size()];
    if (noted.exception.load(relaxed) != exception) continue;
    Callers callers;
    for (const auto& stored : noted.addresses)
      if (const std::uintptr_t address = stored.load(relaxed); address != 0) callers.add(address);
    return send_stack(callers, thrown_end);
  }
}

void answer_signals() {
  if (!is_connected()) return;
  image();
  const stack_t stack{signal_stack, 0, sizeof signal_stack};
  ::sigaltstack(&stack, nullptr);
  struct sigaction action {};
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_RESTART;
  action.sa_sigaction = on_sampling;
  ::sigaction(sampling, &action, nullptr);
  action.sa_sigaction = on_question;
  ::sigaction(question, &action, nullptr);
  action.sa_sigaction = on_death;
  for (const int signal : deaths) {
    struct sigaction present {};
    ::sigaction(signal, nullptr, &present);
    const bool is_free = (present.sa_flags & SA_SIGINFO) == 0 && present.sa_handler == SIG_DFL;
    if (is_free) ::sigaction(signal, &action, nullptr);
  }
}

void tell_plugin_frames() { has_plugin = true; }

void die_in_silence() {
  for (const int signal : deaths) {
    struct sigaction present {};
    ::sigaction(signal, nullptr, &present);
    if (present.sa_sigaction == on_death) ::signal(signal, SIG_DFL);
  }
}

}  // namespace testkit
