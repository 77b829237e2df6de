// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The dated log of a class: every change of a grade or of a cell, and every grade and comment that
// went into the platform's file. No grade is computed from it.
//
// Interface:
//   ClassLog log(lines)
//   log.note(line)              appends the line, unless its subject has this value already
//   log.note_cells(cells)       the same for all cells of all sheets, and for those that are gone
//   log.grades_of(learner), log.comments_of(learner), log.last(..)
//   log.date_new_lines(time)
//   read_log(folder)            skips a line that cannot be read
//   append_log(folder, log)     writes the lines that `log` did not begin with into a new file
//
// Each run has a file of its own, with a JSON object on each line. So an older copy of the results
// that is copied over them leaves the log whole, and the next run names what the copy has undone.
// Thread rule: one thread. Only read_log() and append_log() touch a file.
#pragma once

#include <grader/engine/class/sheets.hpp>

#include <tuple>

namespace grader {

enum class Logged { grade, cell, exported, comment };

struct LogLine {
  Logged kind = Logged::grade;
  std::string learner;       // the key; empty for a row about a test or a task
  std::string to;            // empty: no grade, or an empty cell
  std::string why = {};      // of a grade: its parts, or what the learner waits for
  std::string sheet = {};    // of a cell, as are the next two
  std::string subject = {};  // as in FilledCell
  std::string column = {};
  std::string from = {};  // filled in by note()
  std::string time = {};
};

class ClassLog {
 public:
  explicit ClassLog(const std::vector<LogLine>& lines = {});

  void note(LogLine line);
  void note_cells(const std::vector<FilledCell>& cells);
  void date_new_lines(const std::string& time);

  [[nodiscard]] const std::vector<LogLine>& lines() const { return lines_; }
  [[nodiscard]] std::size_t first_new() const { return first_new_; }
  // The last value of this kind that was not empty.
  [[nodiscard]] std::string last(Logged kind, const std::string& learner) const;
  [[nodiscard]] std::set<Hundredths> grades_of(const std::string& learner) const;
  [[nodiscard]] std::set<std::string> comments_of(const std::string& learner) const;

 private:
  using Subject = std::tuple<Logged, std::string, std::string, std::string, std::string>;
  static Subject subject_of(const LogLine& line);
  void append(const LogLine& line);
  [[nodiscard]] const std::vector<std::string>& values_of(Logged kind,
                                                          const std::string& learner) const;

  std::vector<LogLine> lines_;
  std::size_t first_new_;
  std::map<Subject, std::vector<std::string>> values_;  // oldest first
};

ClassLog read_log(const std::filesystem::path& folder);
void append_log(const std::filesystem::path& folder, const ClassLog& log);

}  // namespace grader
