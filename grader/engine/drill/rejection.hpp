// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells why a learner's test does not count in a drill, without showing the reference.
//
// Interface:
//   rejection_of_build(course, test, output)        its file does not compile with the reference
//   rejection_of_run(course, test, result)          it fails on the reference
//   rejection_of_second_run(course, test, result)   it passed there, and fails without any bug
//
// Invariants: the only source lines in a text are those of my_tests/. It has no stack, nothing that
// the program printed, and no error that the compiler found inside the reference. A message or a
// value ends where it begins to quote a string of the reference, such as that of an assertion.
// Thread rule: reads only.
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
