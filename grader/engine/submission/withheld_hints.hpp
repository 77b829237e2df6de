// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Remembers which hints `handout --withhold` has left out, so that the feedback of `class` leaves
// them out too.
//
// Interface:
//   remember_withheld(course, tasks)   records in .grader/ the tasks whose hints a handout lacks.
//                                      Returns true iff an earlier handout withheld those of other
//                                      tasks, which stay recorded
//   with_withheld_hints(course)        the course, with the recorded tasks added to `without_hints`
//
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader {

// One task id per line.
inline constexpr const char* withheld_hints_file = ".grader/withheld-hints.txt";

bool remember_withheld(const Course& course, const std::set<std::string>& tasks);
Course with_withheld_hints(Course course);

}  // namespace grader
