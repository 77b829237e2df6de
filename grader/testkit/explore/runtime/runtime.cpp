// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Connects the runtime to the explorer. This file has the hooks that run when an exploration, an
// execution or a thread begins or ends. It also reports std::terminate and failed asserts.
#include <dlfcn.h>
#include <sys/single_threaded.h>

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <string_view>

#include "../restore.hpp"
#include "../trace.hpp"
#include "interpose.hpp"
#include "statics.hpp"
#include "storage.hpp"

// The linker defines this symbol in a program that may have code that is not instrumented
// (cmake/explored_programs.cmake).
extern "C" [[gnu::weak]] void patina_has_unseen_code();

namespace testkit::explore {
namespace {

std::terminate_handler old_terminate = nullptr;

[[noreturn]] void fail_here(Kind kind, const char* name, const std::string& text) {
  const std::uint32_t now = note([=] { return Event{0, name, "", 0, "", "", {}, 0, 0, ""}; });
  fail(kind, text, Where(), {now});
}

// Reports std::terminate as a failure of the execution. The default terminate handler is not used,
// because it would print its message again in every execution that fails.
void on_terminate() {
  if (!is_watched()) return old_terminate();
  const OutsideArena outside;
  fail_here(Kind::crash, "terminate",
            "thread " + std::to_string(world.current) +
                " called std::terminate: a std::thread was destroyed and not joined, or an "
                "exception left a noexcept function");
}

void require_instrumented_program() {
  if (patina_has_unseen_code == nullptr) return;
  std::fputs(
      "The explorer can't see all the code of this program, and would miss data races. Link "
      "patina::instrumented to the executable itself, and to each library with code under test.\n",
      stderr);
  std::fflush(nullptr);
  std::_Exit(EXIT_FAILURE);
}

constexpr Runtime the_runtime{.begin_exploration =
                                  [] {
                                    require_instrumented_program();
                                    note_home_stack();
                                    prepare_storage();
                                    old_terminate = std::set_terminate(on_terminate);
                                  },
                              .begin_thread = reset_storage,
                              .end_execution =
                                  [] {
                                    restore_older_memory();
                                    forget_statics();
                                  },
                              .end_exploration = [] { std::set_terminate(old_terminate); }};

// If no file of the program is instrumented, nothing calls __tsan_init.
[[gnu::constructor(101)]] void connect_runtime() { runtime = &the_runtime; }

}  // namespace

void* find_next(const char* name) {
  // Before glibc 2.36, dlsym returns the obsolete LinuxThreads version of each pthread_cond_
  // function (glibc bug 14932). So ask for the current version by name.
  const bool has_versions = std::string_view(name).starts_with("pthread_cond_");
  void* found = has_versions ? ::dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2") : nullptr;
  if (found == nullptr) found = ::dlsym(RTLD_NEXT, name);
  if (found != nullptr) return found;
  std::fprintf(stderr, "The explorer can't find %s. Link libc and libstdc++ dynamically.\n", name);
  std::abort();
}

}  // namespace testkit::explore

using namespace testkit::explore;

extern "C" {

// Every instrumented file calls this before main.
void __tsan_init() {
  runtime = &the_runtime;
  // Without this, std::shared_ptr would assume a single thread, and use non-atomic counts.
  __libc_single_threaded = 0;
}

[[noreturn]] void __real___assert_fail(const char*, const char*, unsigned, const char*);
[[noreturn]] void __wrap___assert_fail(const char* condition, const char* file, unsigned line,
                                       const char* function) {
  if (!is_watched()) __real___assert_fail(condition, file, line, function);
  const testkit::OutsideArena outside;
  fail_here(Kind::assertion, "assert",
            std::string(file) + ":" + std::to_string(line) + ": assert(" + condition + ")");
}

// std::__glibcxx_assert_fail, for _GLIBCXX_ASSERTIONS.
[[noreturn]] void __real__ZSt21__glibcxx_assert_failPKciS0_S0_(const char*, int, const char*,
                                                               const char*);
[[noreturn]] void __wrap__ZSt21__glibcxx_assert_failPKciS0_S0_(const char* file, int line,
                                                               const char* function,
                                                               const char* condition) {
  if (!is_watched() || condition == nullptr)
    __real__ZSt21__glibcxx_assert_failPKciS0_S0_(file, line, function, condition);
  const testkit::OutsideArena outside;
  fail_here(Kind::assertion, "assert", std::string("the standard library requires ") + condition);
}

}  // extern "C"
