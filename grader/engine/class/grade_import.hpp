// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates the CSV file of grades that a teacher imports into a course platform's gradebook
// (docs/decisions/0049).
//
// Interface:
//   import_heading(plan)         the heading of the column with the grades
//   grade_import(plan, results)  the file's text, and a sentence for each grade that was left out
//
// Invariant: a learner without a grade is left out, because a blank cell would erase a grade in
// Canvas. So is a learner whose id is not from this platform, and one whom export_of() holds back.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

struct ImportPlan {
  std::string platform;  // "canvas", "moodle", "blackboard"; empty: none
  std::string lab;       // used in the heading if a new column is created
  std::string title;     // of the assignment, if it has one
  std::string column;    // the heading of an existing gradebook column, if any
  CsvTable worksheet;    // Moodle's grading worksheet, to be filled in
  CsvTable roster;       // which may be the gradebook of Canvas or Blackboard
};

using GradedRows = std::vector<const ClassRow*>;

struct GradeImport {
  std::string text;
  std::size_t grades = 0;
  GradedRows rows;    // those that the file has whole
  GradedRows partly;  // groups of which it has only some members
  std::vector<std::pair<const ClassRow*, std::string>> graded_there;  // with a sentence each
  std::vector<std::pair<const ClassRow*, std::string>> left_out;      // for other reasons
  std::vector<std::pair<const ClassRow*, std::string>> replaced;      // the platform shows another
  std::map<std::string, std::string> platform_grades;  // by key, as far as they are known
  std::vector<std::string> notes;                      // to read before the import
};

std::string import_heading(const ImportPlan& plan);
GradeImport grade_import(const ImportPlan& plan, const ClassResults& results);
// Returns true iff export_of() lets the grade replace `shown`. If not, `result` gets a sentence.
bool may_replace_grade(const ClassResults& results, const ClassRow& row, const std::string& label,
                       const std::string& shown, GradeImport& result);

}  // namespace grader
