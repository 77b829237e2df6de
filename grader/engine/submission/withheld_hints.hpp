// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Remembers which hints `handout --withhold` has left out, so that the feedback of `class` leaves
// them out too.
//
// Interface:
//   remember_withheld(course, tasks)   records in .grader/ that a handout lacks the hints of these
//                                      tasks. Returns true iff an earlier handout withheld the
//                                      hints of other tasks too; those stay recorded
//   with_withheld_hints(course)        the course, with the recorded tasks added to `without_hints`
//
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader {

// One task id per line.
inline constexpr const char* withheld_hints_file = ".grader/withheld-hints.txt";

bool remember_withheld(const Course& course, const std::set<std::string>& tasks);
Course with_withheld_hints(Course course);

}  // namespace grader
