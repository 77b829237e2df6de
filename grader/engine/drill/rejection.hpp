// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Explains why a learner's test does not count in a drill, without revealing the reference.
//
// Interface:
//   rejection_of_build(course, test, output)        the test does not compile with the reference
//   rejection_of_run(course, test, result)          the test fails on the reference
//   rejection_of_second_run(course, test, result)   the test passed on the reference, but fails in
//                                                   the shared build with all bugs off
//
// Invariants: an explanation quotes source lines only from my_tests/. It contains no stack trace,
// no output of the program, and no compiler error from inside the reference. A message or a value
// is cut off where it begins to quote a string of the reference, such as an assertion's message.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

#include <string>

namespace grader {

struct Rejection {
  bool is_of_build = false;
  std::string text;  // printable lines
};

Rejection rejection_of_build(const Course& course, const Test& test, const std::string& output);
Rejection rejection_of_run(const Course& course, const Test& test, const TestResult& result);
Rejection rejection_of_second_run(const Course& course, const Test& test, const TestResult& result);

}  // namespace grader
