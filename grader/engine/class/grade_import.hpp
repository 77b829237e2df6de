// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The file that a course platform's gradebook imports (docs/decisions/0049).
//
// Interface:
//   check_import(plan)        a UsageError for options that don't fit, or a worksheet that is none
//   grade_import(plan, rows)  the file's text, and a sentence for each row that is not in it
//
// Invariant: a row without an ordinary score is left out, not left blank, because a blank cell
// would erase a grade in Canvas. So is a row whose id is not one of this platform's.
// Thread rule: pure, but for reading the worksheet.
#pragma once

#include <grader/engine/class/class_rows.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct ImportPlan {
  std::string platform;            // "canvas", "moodle", "blackboard"; empty: none
  std::string lab;                 // names a new column
  std::string column;              // the heading of one that the gradebook has
  std::string worksheet;           // Moodle's grading worksheet, to be filled in
  std::set<std::string> reviewed;  // ids of rows whose provisional score the teacher accepts
};

struct GradeImport {
  std::string text;
  std::size_t grades = 0;
  std::vector<std::string> left_out;
};

void check_import(const ImportPlan& plan);
GradeImport grade_import(const ImportPlan& plan, const ClassRows& rows);

}  // namespace grader
