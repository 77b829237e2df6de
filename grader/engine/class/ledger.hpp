// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What is published for a class, in records/published.json. Every output is derived from it.
//
// Interface: has_ledger(folder), read_ledger(folder, lab), write_ledger(folder, lab, ledger).
// A new folder has an empty ledger. One of another lab, or a damaged one, is a UsageError.
// Invariant: fields are only added, and those that an older grader did not write are empty.
// Thread rule: one writer a folder.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/decision_history.hpp>
#include <grader/engine/class/written_columns.hpp>

namespace grader {

// Version 0.6.0 counted states of the whole decisions.csv, for --merge. None is added any more.
struct OlderHistory {
  std::vector<std::string> origins;                  // by state, as in "essay#3fa2c1"
  std::map<std::string, std::size_t> last_seen;      // the state, by "key/heading/text"
  std::map<std::string, std::size_t> maximum_since;  // the state, by the learner's key
};

struct Ledger {
  ClassRows rows;
  Fingerprints written;    // of each output as the grader left it, by its path in the folder
  RowHistories versions;   // of the rows of decisions.csv
  std::string assignment;  // as their origins name it
  OlderHistory history;
  CsvTable decisions;  // as 0.5.0 or 0.6.0 has last read them; empty once `versions` has them
  WrittenColumns written_columns;

  // Options that stay in force for later runs.
  std::string platform;
  std::string column;
  std::string due;
  CsvTable worksheet;
  CsvTable roster;

  // The comments, each with its grade, that a learner has had in one download of a worksheet.
  std::map<std::string, std::set<std::string>> filled;
};

bool has_ledger(const std::filesystem::path& folder);
bool is_ledger_of_other(const std::filesystem::path& folder, const Lab& lab);
Ledger read_ledger(const std::filesystem::path& folder, const Lab& lab);
void write_ledger(const std::filesystem::path& folder, const Lab& lab, const Ledger& ledger);

}  // namespace grader
