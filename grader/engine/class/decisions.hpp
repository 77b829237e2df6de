// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// decisions.csv: the one file among a class's results that belongs to the teacher.
//
// Interface:
//   Decisions(file, lab, learners, ..)         reads it; a UsageError names a row that is wrong
//   accept(key), drop(test)                    what --reviewed and --drop add to it
//   set(subject, column, text)                 what settling a held decision changes in it
//   take(subject, column, cell)                what --merge adds; the cell keeps its own origin
//   of(subject), entered(subject), dropped()   what it says. A subject is a key or a test's id
//   names_assignment(name)                     in a row's origin? Another one is a UsageError
//   save(rows, ..)                             with an empty line for each learner who has none
//   heading_of(column)                         "decision", .., "written", "written 2", ..
//
// A line is found by its column `key`, because a spreadsheet turns the id 0012345 into 12345 and
// may lose the letters of a name. A line without a key is found by its id or name.
// Invariant: the grader changes a decision only when the teacher settles it.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/decision_history.hpp>

namespace grader {

inline constexpr const char* origin_heading = "origin of file";
inline constexpr char key_mark = 'k';  // so that no spreadsheet takes a key for a number

struct EnteredCell {
  std::string text;
  std::string origin;      // of its row; empty if somebody has added the row to decisions.csv
  bool says_keep = false;  // its row
};

class Decisions {
 public:
  Decisions(std::filesystem::path file, const Lab& lab, const ClassRows& learners,
            const std::string& encoding, std::size_t written_parts);

  void accept(const std::string& key);
  void drop(const std::string& test);
  void set(const std::string& subject, std::size_t column, const std::string& text);
  void take(const std::string& subject, std::size_t column, EnteredCell cell);
  [[nodiscard]] Decision of(const std::string& subject) const;
  // By column. With `is_recent`, the row counts as that of the last run, whatever its origin.
  [[nodiscard]] std::vector<EnteredCell> entered(const std::string& subject,
                                                 bool is_recent = false) const;
  [[nodiscard]] std::vector<std::string> subjects() const;
  [[nodiscard]] const std::set<std::string>& dropped() const { return dropped_; }
  [[nodiscard]] std::string label_of(const std::string& subject) const;
  [[nodiscard]] std::string revision_of(const std::string& subject) const;  // of version 0.6.0
  bool names_assignment(const std::string& name) const;
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }
  [[nodiscard]] const Lab& lab() const { return lab_; }
  void save(const ClassRows& rows, const RowHistories& versions, const std::string& assignment);

 private:
  [[nodiscard]] std::string cell(std::size_t line, const std::string& heading) const;
  void set_cell(std::size_t line, const std::string& heading, const std::string& text);
  [[nodiscard]] Decision decision_in(std::size_t line) const;
  [[nodiscard]] std::set<std::string> learners_in(std::size_t line) const;
  void add_column(const std::string& heading);
  void read_line(std::size_t line);
  void note_dropped(const std::string& test);
  std::size_t line_for(const std::string& subject);

  std::filesystem::path file_;
  const Lab& lab_;
  const ClassRows& learners_;
  const std::size_t written_parts_;  // without any, a column `written` is the teacher's own
  CsvTable titles_;
  CsvTable table_;
  std::map<std::string, std::size_t> lines_;  // by subject
  std::map<std::pair<std::string, std::size_t>, EnteredCell> taken_;
  std::set<std::string> dropped_;
  bool is_changed_ = false;
};

std::string heading_of(std::size_t column);
std::string as_text_cell(const std::string& text);  // which no spreadsheet takes for a formula
inline bool is_test_id(const std::string& subject) { return subject.find('.') != subject.npos; }

}  // namespace grader
