// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A class after grading: all that the outputs are written from.
//
// Interface:
//   ClassRow                    one learner, with the grade and the upload that the outputs show
//   ClassResults                the rows, and what they were computed from
//   row.reason()                why there is no grade, as results.csv says it
//   grade_words(row, scale)     how the grade came about, or why there is none
//   keys_for(learners, list)    one key for each id or name in "104,106"; otherwise a UsageError
//
// Invariant: every output takes a learner's points from ClassRow::grade.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/class_log.hpp>
#include <grader/engine/class/grade_rule.hpp>

namespace grader {

struct ClassRow : Learner {
  Grade grade;
  TermUpload upload;  // the one that `grade` names
  const Assessment* assessment = nullptr;
  std::string time;             // of that upload, if the platform tells it
  bool is_in_download = false;  // with any upload

  [[nodiscard]] bool waits() const { return !grade.points; }
  [[nodiscard]] std::string points() const { return text_or_blank(grade.points); }
  [[nodiscard]] std::string written_points() const;  // empty until each part has some
  [[nodiscard]] std::string reason() const;
  [[nodiscard]] std::string reason_words() const;
};

struct ClassResults {
  Term term;
  SheetEntries entries;
  TestRulings rulings;
  std::map<std::string, const Assessment*> assessments;  // by stamp
  std::vector<ClassRow> rows;                            // by name
  ClassLog log;
  std::map<std::string, std::string> platform_grades;  // as in GradeImport

  [[nodiscard]] const TermUpload& upload(const ClassRow& row, const std::string& stamp) const;
};

std::string grade_words(const ClassRow& row, const Scale& scale);
std::set<std::string> keys_for(const Learners& learners, const std::string& list);
std::string report_address(const char* folder, const Learner& learner);  // for a link

}  // namespace grader
