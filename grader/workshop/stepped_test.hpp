// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page of "You Are the Scheduler" on an explorer test. The test's own program computes each
// view (testkit/explore/view/serve.hpp). It keeps running between two clicks, and is started again
// after a crash or a hang.
//
// Interface:
//   is_schedule(text)          is it what a report prints, "weak; 0x3 1x2; 1", of a sensible size?
//   serve_test(course, test)   opens the page at the schedule, in the explore() that it is from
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
