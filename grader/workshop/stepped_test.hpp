// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves the page of "You Are the Scheduler" for stepping through an explorer test. The test's own
// program computes each view (testkit/explore/view/serve.hpp). That program keeps running between
// clicks, and is restarted after a crash or a hang.
//
// Interface:
//   is_schedule(text)          returns true iff the text is a schedule as reports print it, such as
//                              "weak; 0x3 1x2; 1", and is not too long
//   serve_test(course, test)   serves the page, opened at the test's schedule in the call of
//                              explore() that the schedule belongs to
// Thread rule: the main thread.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader::workshop {

struct SteppedTest {
  std::string id, title;
  std::filesystem::path program;
  std::uint64_t seed = 1;
  std::string schedule;  // may be empty
  bool has_failed = false;
  bool shows_solutions = false;
  int port = 0;
};

bool is_schedule(const std::string& text);
int serve_test(const Course& course, const SteppedTest& test);

}  // namespace grader::workshop
