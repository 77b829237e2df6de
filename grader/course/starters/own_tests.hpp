// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The tests that a learner writes, in labs/NN-name/my_tests/TASK/ (docs/student.md).
//
// Interface:
//   is_own_id(word)          does it look like the id of such a test, "1a.my1"?
//   add_own_tests(course)    appends these tests to their labs, and returns the mistakes in them
//
// Invariants: a learner's own tests earn no points, and neither load_course nor Course::tests_of
// lists them. If one own test of a task has a mistake, none of that task's own tests are added,
// because Catch2 refuses to run a whole program that has a single duplicate test.
// Thread rule: no shared state; only reads files.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace grader {

inline constexpr std::string_view own_tests_folder = "my_tests";

struct OwnTestMistake {
  std::string lab;
  std::string task;  // empty: the file is in no task's folder
  std::string sentence;
};

bool is_own_id(std::string_view word);

// Invalidates all pointers to the course's tests.
std::vector<OwnTestMistake> add_own_tests(Course& course);

}  // namespace grader
