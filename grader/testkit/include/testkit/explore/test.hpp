// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets any C++ project run its own tests under the explorer. This header must compile as C++11.
//
// Interface:
//   test(body), test(options, body)   explores body, and returns true iff no failure was found. A
//                                     failure fails the running test once, with its trace. Without
//                                     a test framework, the failure is printed, and the program
//                                     exits with status 1
// For the adapter of a framework, such as gtest.hpp and catch2.hpp beside this file:
//   set_reporter(function)            sets the function that fails the running test
//   is_exploring()                    is the caller a thread of an explored test?
//   leave_execution()                 call it when an assertion has failed: the code that runs next
//                                     is not treated as part of the test
//   fail_execution(file, line, text)  ends the execution, and reports this failed assertion
//   note_in_trace(text)               adds a line to the trace of a failure
// Thread rule: one exploration at a time.
#pragma once

#include <testkit/explore/options.hpp>

#include <string>

namespace testkit {
namespace explore {

using Reporter = void (*)(const char* file, int line, const std::string& text);
bool set_reporter(Reporter reporter);  // always true, so a static's initialiser can call it
bool is_exploring() noexcept;
void leave_execution() noexcept;
[[noreturn]] void fail_execution(const char* file, int line, const std::string& text);
void note_in_trace(const std::string& text);

namespace detail {
bool test(const Options& options, void (*body)(void*), void* argument, const char* file, int line);
}  // namespace detail

template <class Body>
bool test(const Options& options, Body body, const char* file = __builtin_FILE(),
          int line = __builtin_LINE()) {
  return detail::test(
      options, [](void* held) { (*static_cast<Body*>(held))(); }, &body, file, line);
}

template <class Body>
bool test(Body body, const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
  return test(Options(), static_cast<Body&&>(body), file, line);
}

}  // namespace explore
}  // namespace testkit
