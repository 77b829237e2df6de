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

struct Ledger {
  ClassRows rows;
  Fingerprints written;  // of each output as the grader left it, by its path in the folder
  CsvTable decisions;    // as the last run has read them (decision_table() in decisions.hpp)
  DecisionHistory history;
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
