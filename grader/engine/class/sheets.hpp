// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The sheets of a class: the tables decisions*.csv, into which teachers type. The grader reads
// them and creates new ones, and never changes one (docs/grading.md, "Sheets").
//
// Interface:
//   test_rulings(sheets, lab)     the rows that drop a test, or accept a task's corrected tests
//   read_entries(term, sheets)    the rows about uploads
//   row_to_fill(entries, ..)      where a teacher should type a cell
//   sheet_columns(scale)          the headings of the columns that are read
//
// Both readers throw a UsageError that names the sheet and the row, and says what to do.
// Invariant: a filled cell counts, or is named as unread, or stops the run.
// Thread rule: pure.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/term.hpp>

namespace grader {

struct Sheet {
  std::string name;            // "decisions-1.csv"
  CsvTable table;              // the headings first; all rows are as wide as the headings
  std::size_t title_rows = 0;  // that somebody has put above the headings
  bool operator==(const Sheet&) const = default;
};

using Sheets = std::vector<Sheet>;

struct TestRulings {
  Typed<std::string> dropped;   // tests
  Typed<std::string> accepted;  // tasks
};

// A filled cell, for the log. A private note is none.
struct FilledCell {
  std::string learner;  // the key; empty in a row about a test or a task
  std::string subject;  // a stamp, or the id of that test or task
  std::string column;   // "score", or a part's file
  SheetRow place;
  std::string text;
};

struct SheetEntries {
  EntriesByUpload uploads;
  std::vector<FilledCell> cells;
  // The rows that have a cell for an upload, filled or not: by stamp, then as FilledCell::column.
  std::map<std::string, std::map<std::string, std::set<SheetRow>>> rows;
  std::vector<std::string> unread;  // sentences about filled columns and rows that do not count
};

struct SheetColumn {
  std::string name;  // as FilledCell::column
  std::optional<Hundredths> max;

  [[nodiscard]] std::string heading() const;  // "score (of 40)"
};

std::vector<SheetColumn> sheet_columns(const Scale& scale);
std::string stamp_heading(const std::string& sheet);  // "upload (decisions-1)"

TestRulings test_rulings(const Sheets& sheets, const Lab& lab);
// Adds a test to `dropped`, or throws a UsageError if there is no such test or it is a task's last.
void drop_test(const Lab& lab, const std::string& test, Typed<std::string>& dropped);
SheetEntries read_entries(const Term& term, const Sheets& sheets);

// A row that has this cell filled. If none has, the one in the newest numbered sheet.
// REQUIRES: some sheet has the cell.
SheetRow row_to_fill(const SheetEntries& entries, const std::string& stamp,
                     const std::string& column);

}  // namespace grader
