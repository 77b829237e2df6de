// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The versions that a row of decisions.csv has had (docs/decisions/0089).
//
// The row's *origin*, as in "essay#3fa2c1.09be47", names its last versions. Each copy of the file
// has it too, so the grader knows what a person started from, and what they were shown.
//
// Interface:
//   add_version(history, subject, cells)   unless the last version has these cells
//   origin_of(assignment, history)
//   base_of(history, origin)               the newest version that it names, if there is one
//
// Thread rule: pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace grader {

// What a decision is about. A field is empty if it does not matter.
struct DecisionBasis {
  std::string code;    // the fingerprint of the judged files
  std::string answer;  // a digest of the written answer
  std::string max;
  bool operator==(const DecisionBasis&) const = default;
};

struct DecidedCell {
  std::string text;
  DecisionBasis basis;  // what the person saw who entered the text
  DecisionBasis shown;  // what the run showed that wrote this version
  bool operator==(const DecidedCell&) const = default;
};

using DecidedCells = std::vector<DecidedCell>;  // by column, as in Decision::cell()

struct RowVersion {
  std::string id;
  DecidedCells cells;
  [[nodiscard]] DecidedCell cell(std::size_t column) const {
    return column < cells.size() ? cells[column] : DecidedCell();
  }
};

using RowHistory = std::vector<RowVersion>;
using RowHistories = std::map<std::string, RowHistory>;  // by a learner's key, or a test's id

void add_version(RowHistory& history, const std::string& subject, const DecidedCells& cells);
std::string origin_of(const std::string& assignment, const RowHistory& history);
std::optional<std::size_t> base_of(const RowHistory& history, const std::string& origin);

}  // namespace grader
