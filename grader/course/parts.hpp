// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parts that a copy of the course may lack: a handout has neither solutions nor hidden tests.
//
// Interface:
//   has_solutions(course, lab)       are the lab's solutions here?
//   require_solutions(course, lab)   a UsageError that says what to type where they are not
//   is_test_here(course, test)       is the test's source here? A hidden one's may be the teacher's
//   tasks_given(root)                what a workshop's handout brought complete: tasks by id
//   evening_lab(course)              the lab whose path a workshop's handout is for; null: none
//
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>

#include <set>
#include <string>

namespace grader {

inline constexpr const char* given_tasks_file = "grader/starters/given.txt";
inline constexpr const char* evening_file = "grader/starters/evening.txt";

bool has_solutions(const Course& course, const Lab& lab);
void require_solutions(const Course& course, const Lab& lab);
bool is_test_here(const Course& course, const Test& test);
std::set<std::string> tasks_given(const std::filesystem::path& root);
const Lab* evening_lab(const Course& course);

}  // namespace grader
