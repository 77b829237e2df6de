// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets GoogleTest tests run under the explorer. This header must compile as C++11.
//
// Interface:
//   EXPLORED_TEST(Suite, Name) { ... }     as TEST, and the body is explored
//   testkit::explore::test([&] { ... })    in any test, also one with a fixture or with Options
// EXPECT_* and ASSERT_* work in all threads of the body. The first one that fails ends the
// exploration, and the test fails once, with the trace. Outside of an explored body, these macros
// behave as usual.
// Thread rule: one exploration at a time.
#pragma once

#include <gtest/gtest.h>
#include <testkit/explore/test.hpp>

namespace testkit {
namespace explore {
namespace gtest {

// Replaces testing::internal::AssertHelper. Each object lives for one assertion.
struct Outcome {
  ::testing::TestPartResult::Type type;
  const char* file;
  int line;
  const char* text;

  void operator=(const ::testing::Message& message) const {  // NOLINT: GoogleTest's own form
    using Part = ::testing::TestPartResult;
    if (!is_exploring()) return ::testing::internal::AssertHelper(type, file, line, text) = message;
    if (type == Part::kSuccess) return;
    leave_execution();
    if (type != Part::kFatalFailure && type != Part::kNonFatalFailure)
      fail_execution(file, line, "an explored body can't skip: do it before explore::test()");
    const std::string added = message.GetString();
    fail_execution(file != nullptr ? file : "", line, added.empty() ? text : text + ("\n" + added));
  }
};

inline Outcome outcome_of(::testing::TestPartResult::Type type, const char* file, int line,
                          const char* text) {
  return {type, file, line, text};
}

inline void report(const char* file, int line, const std::string& text) {
  ADD_FAILURE_AT(file, line) << text;
}

static const bool is_reporter = set_reporter(report);

}  // namespace gtest
}  // namespace explore
}  // namespace testkit

#undef GTEST_MESSAGE_AT_
#define GTEST_MESSAGE_AT_(file, line, message, type) \
  ::testkit::explore::gtest::outcome_of(type, file, line, message) = ::testing::Message()

#define EXPLORED_TEST(suite, name)                                           \
  static void explored_##suite##_##name();                                   \
  TEST(suite, name) { ::testkit::explore::test(explored_##suite##_##name); } \
  static void explored_##suite##_##name()
