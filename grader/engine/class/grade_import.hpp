// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates the CSV file of grades that a teacher imports into a course platform's gradebook
// (docs/decisions/0049).
//
// Interface:
//   import_heading(plan)      the heading of the column with the grades
//   grade_import(plan, rows)  the file's text, and a sentence for each row that was left out
//
// Invariant: a row without a grade is left out, because a blank cell would erase a grade in Canvas.
// A row whose id is not from this platform is left out too. All grades in the file are out of the
// same maximum.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace grader {

struct ImportPlan {
  std::string platform;  // "canvas", "moodle", "blackboard"; empty: none
  std::string lab;       // used in the heading if a new column is created
  std::string column;    // the heading of an existing gradebook column, if any
  CsvTable worksheet;    // Moodle's grading worksheet, to be filled in
};

using GradedRows = std::vector<const ClassRow*>;

struct GradeImport {
  std::string text;
  std::size_t grades = 0;
  GradedRows rows;  // the rows that the file contains
  std::vector<std::string> left_out;
  std::vector<std::string> notes;
};

std::string import_heading(const ImportPlan& plan);
GradeImport grade_import(const ImportPlan& plan, const ClassRows& rows);

}  // namespace grader
