// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads and fills in Moodle's grading worksheet, a CSV file that may be in any language. A line
// begins with an identifier such as "Participant 12". For group work the worksheet has a line for
// each member, while the export of submissions has one folder with the group's name and number.
//
// Interface:
//   Worksheet(table, column, learners)   REQUIRES: the table has the grade's column
//   read_worksheet(file, column, ..)     the table, normalised to the spelling that Moodle imports
//   mark(learner, submission)            marks it as late or as a draft. Returns false if the
//                                        worksheet does not know of this submission
//   grade_of(learner)                    the cell with the grade; of a group, its first member's
//   absent()                             the participants who have no submission
//   compare_maxima(max, notes)           a UsageError if Moodle would skip the highest grades
//   fill(results, rows, result)          writes these rows' lines, with grades and comments
//
// Invariants: a group's number is never mistaken for a participant's. A grade or a comment that the
// log does not have is never replaced.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/handed_in.hpp>

namespace grader {

class Worksheet {
 public:
  Worksheet(const CsvTable& table, const std::string& column, const Learners& learners);

  bool mark(const Learner& learner, HandedIn& submission) const;
  [[nodiscard]] std::string grade_of(const Learner& learner) const;
  [[nodiscard]] std::vector<std::string> absent() const;
  void compare_maxima(Hundredths max, std::vector<std::string>& notes) const;
  void fill(const ClassResults& results, const GradedRows& rows, GradeImport& result) const;

 private:
  [[nodiscard]] std::string cell(std::size_t line, const char* heading) const;
  [[nodiscard]] std::string label(std::size_t line) const;
  [[nodiscard]] bool has_name_of(std::size_t line, const Learner& row) const;
  [[nodiscard]] std::vector<std::size_t> lines_for(const Learner& row) const;
  [[nodiscard]] std::string why_skipped(std::size_t line, const ClassRow& row) const;
  bool fill_line(const ClassResults& results, std::size_t line, const ClassRow& row,
                 CsvTable& filled, GradeImport& result) const;

  const CsvTable& table_;
  const Learners& learners_;
  std::size_t grade_;
  std::multimap<std::string, std::size_t> participants_;  // maps a participant's number to a line
  // The lines of each group, keyed by the group's folder name in the export, then by its real name.
  std::map<std::string, std::map<std::string, std::vector<std::size_t>>> groups_;
  bool has_groups_ = false;
};

CsvTable read_worksheet(const std::filesystem::path& file, const std::string& column,
                        const std::string& encoding);
std::string worksheet_comment(const ClassRow& row, Hundredths max);

}  // namespace grader
