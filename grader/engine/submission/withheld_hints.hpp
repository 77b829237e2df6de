// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The hints that `handout --withhold` has left out, for the feedback that `class` writes later.
//
// Interface:
//   remember_withheld(course, tasks)   notes in .grader/ whose hints a handout lacks. Returns true
//                                      iff an earlier one lacked others, which stay noted
//   with_withheld_hints(course)        the course, with these tasks among those without hints
//
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader {

inline constexpr const char* withheld_hints_file = ".grader/withheld-hints.txt";  // a task a line

bool remember_withheld(const Course& course, const std::set<std::string>& tasks);
Course with_withheld_hints(Course course);

}  // namespace grader
