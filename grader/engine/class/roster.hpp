// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the enrolled learners who have handed in nothing.
//
// Interface: attendance(roster, rows). A roster is a gradebook's download or any list, with or
// without headings. Learners are matched by the column "ID" (Canvas) or "Username" (Blackboard). If
// another column, or a pair of first and last name, matches more submissions, that is used instead.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/term.hpp>

namespace grader {

extern const CsvRow roster_headings;  // used to recognise a roster's heading row

struct Attendance {
  // The number of learners on the roster who have a submission. 0 means that the roster matches
  // nobody, and so cannot be used.
  std::size_t present = 0;
  std::vector<std::string> absent;     // as the roster names them
  std::vector<std::string> strangers;  // submissions that match no row of the roster
};

Attendance attendance(const CsvTable& roster, const Learners& rows);

}  // namespace grader
