// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The ledger is the record of a class's published results, stored in records/published.json. Every
// output file is generated from it.
//
// Interface: has_ledger(folder), read_ledger(folder, lab), write_ledger(folder, lab, ledger).
// A new folder has an empty ledger. A damaged ledger, or one for another lab, is a UsageError.
// Invariant: new versions of the grader only add fields to the format. When an older ledger is
// read, the fields that it lacks are empty.
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/decision_history.hpp>
#include <grader/engine/class/written_columns.hpp>

namespace grader {

// For --merge, version 0.6.0 numbered the successive states of the whole decisions.csv. This
// history is still read, but nothing is added to it.
struct OlderHistory {
  std::vector<std::string> origins;  // indexed by state number; for example "essay#3fa2c1"
  // Maps a cell's value, as "key/heading/text", to the number of the last state that had it.
  std::map<std::string, std::size_t> last_seen;
  // Maps a learner's key to the state in which the row's maximum last changed.
  std::map<std::string, std::size_t> maximum_since;
};

struct Ledger {
  ClassRows rows;
  Fingerprints written;    // a hash of each output file as the grader wrote it, by relative path
  RowHistories versions;   // the history of each row of decisions.csv
  std::string assignment;  // the assignment's name in the rows' origin cells
  OlderHistory history;
  CsvTable decisions;  // decisions.csv as 0.5.0 or 0.6.0 last read it; `versions` replaces it
  WrittenColumns written_columns;

  // Options that stay in force for later runs.
  std::string platform;
  std::string column;
  std::string due;
  CsvTable worksheet;
  CsvTable roster;

  // The feedback comments that the grader has written into Moodle's grading worksheet. The key is
  // "HASH/LEARNER": a hash of the worksheet that the teacher downloaded, and the learner's key.
  // Each comment states a grade. So two comments under one key mean that the learner's grade has
  // changed since that worksheet was first filled in.
  std::map<std::string, std::set<std::string>> filled;
};

bool has_ledger(const std::filesystem::path& folder);
bool is_ledger_of_other(const std::filesystem::path& folder, const Lab& lab);
Ledger read_ledger(const std::filesystem::path& folder, const Lab& lab);
void write_ledger(const std::filesystem::path& folder, const Lab& lab, const Ledger& ledger);

}  // namespace grader
