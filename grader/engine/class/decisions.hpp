// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads and writes decisions.csv. This is the only file in a class's results that the teacher
// edits, for example to override a score or to give points for a written answer.
//
// Interface:
//   Decisions(file, lab, learners, ..)         reads the file; a UsageError names an invalid row
//   accept(key), drop(test)                    record the options --reviewed and --drop
//   set(subject, column, text)                 overwrites a cell, as --held and --written-points do
//   take(subject, column, cell)                adds a cell from the copy that --merge reads, and
//                                              remembers the origin that it had there
//   of(subject), entered(subject), dropped()   return the decisions
//   names_assignment(name)                     does a row's origin name this assignment? Throws
//                                              UsageError if an origin names another one
//   save(rows, ..)                             writes the file, with a line for every learner
//   heading_of(column)                         "decision", .., "written", "written 2", ..
//
// A subject is what a row is about: a learner's key or a test's id. A row's origin names the
// assignment and the row's recent versions (decision_history.hpp).
//
// A line is identified by its column `key`, because a spreadsheet turns the id 0012345 into 12345
// and may garble the characters of a name. A line without a key is identified by its id or name.
// Invariant: the grader changes a decision only when the teacher asks for it with an option.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/decision_history.hpp>

namespace grader {

inline constexpr const char* origin_heading = "origin of file";
// Precedes each key, so that no spreadsheet treats the key as a number.
inline constexpr char key_mark = 'k';

struct EnteredCell {
  std::string text;
  std::string origin;      // the origin of the cell's row; empty if the row was added by hand
  bool says_keep = false;  // is the decision in the cell's row `keep`?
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
  // Returns the cells of the subject's row, indexed by column. With `is_recent`, each cell gets an
  // empty origin. The cells then count as edits of the newest version of the row.
  [[nodiscard]] std::vector<EnteredCell> entered(const std::string& subject,
                                                 bool is_recent = false) const;
  [[nodiscard]] std::vector<std::string> subjects() const;
  [[nodiscard]] const std::set<std::string>& dropped() const { return dropped_; }
  [[nodiscard]] std::string label_of(const std::string& subject) const;
  // The cell in the column `revision`, which version 0.6.0 wrote.
  [[nodiscard]] std::string revision_of(const std::string& subject) const;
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
  // The number of written parts. If it is 0, a column named `written` is one that the teacher added
  // for another purpose, and it is ignored.
  const std::size_t written_parts_;
  CsvTable titles_;
  CsvTable table_;
  std::map<std::string, std::size_t> lines_;  // by subject
  std::map<std::pair<std::string, std::size_t>, EnteredCell> taken_;
  std::set<std::string> dropped_;
  bool is_changed_ = false;
};

std::string heading_of(std::size_t column);
std::string as_text_cell(const std::string& text);  // escaped so that it is not read as a formula
inline bool is_test_id(const std::string& subject) { return subject.find('.') != subject.npos; }

}  // namespace grader
