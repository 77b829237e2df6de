// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// decisions.csv: the one file among a class's results that belongs to the teacher.
//
// Interface:
//   Decisions(file, lab, learners, ..)         reads it; a UsageError names a row that is wrong
//   accept(key), drop(test)                    what --reviewed and --drop add to it
//   set(key, heading, text)                    what --merge and --written-points scale change in it
//   revise(key)                                the answer or a maximum has changed, so an earlier
//                                              copy's points are no longer taken
//   origins()                                  what its rows name (decision_history.hpp)
//   of(key), dropped()                         what it says
//   save(rows, origin)                         with an empty line for each learner who has none
//   written_heading(part)                      "written", "written 2", ..
//   decision_table(rows, dropped, parts)       a file of this kind, with only what is decided
//
// A line is found by its column `key`, because a spreadsheet turns the id 0012345 into 12345 and
// may lose the letters of a name. A line without a key is found by its id or name.
// Invariant: the grader adds to the file, and removes nothing.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>

namespace grader {

inline constexpr const char* revision_heading = "revision";
inline constexpr const char* origin_heading = "origin of file";
inline constexpr char key_mark = 'k';  // so that no spreadsheet takes a key for a number

using DecidedCells = std::vector<std::pair<std::string, std::string>>;  // heading and text

class Decisions {
 public:
  Decisions(std::filesystem::path file, const Lab& lab, const ClassRows& learners,
            const std::string& encoding, std::size_t written_parts);

  void accept(const std::string& key);
  void drop(const std::string& test);
  void set(const std::string& key, const std::string& heading, const std::string& text);
  void revise(const std::string& key);
  // Makes a table of decision_table() fit to be merged as a copy.
  void add_revisions_to(CsvTable& table, const std::string& origin) const;
  [[nodiscard]] Decision of(const std::string& key) const;
  [[nodiscard]] const std::set<std::string>& dropped() const { return dropped_; }
  [[nodiscard]] DecidedCells cells_of(const std::string& key) const;
  [[nodiscard]] std::string revision_of(const std::string& key) const;  // empty before the first
  [[nodiscard]] std::set<std::string> origins() const;
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }
  [[nodiscard]] const Lab& lab() const { return lab_; }
  [[nodiscard]] const ClassRows& learners() const { return learners_; }
  void save(const ClassRows& rows, const std::string& origin);

 private:
  [[nodiscard]] std::string cell(std::size_t line, const std::string& heading) const;
  void set_cell(std::size_t line, const std::string& heading, const std::string& text);
  [[nodiscard]] Decision decision_in(std::size_t line) const;
  [[nodiscard]] std::set<std::string> learners_in(std::size_t line) const;
  void add_column(const std::string& heading);
  void read_line(std::size_t line);
  void note_dropped(const std::string& test);
  std::size_t add_line();
  std::size_t line_for(const std::string& key);

  std::filesystem::path file_;
  const Lab& lab_;
  const ClassRows& learners_;
  const std::size_t written_parts_;  // without any, a column `written` is the teacher's own
  CsvTable titles_;
  CsvTable table_;
  std::map<std::string, std::size_t> lines_;  // by the learner's key
  std::set<std::string> dropped_;
  bool is_changed_ = false;
};

std::string written_heading(std::size_t part);
CsvTable decision_table(const ClassRows& rows, const std::set<std::string>& dropped,
                        std::size_t written_parts);

}  // namespace grader
