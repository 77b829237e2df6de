// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps the history of each row of decisions.csv, as a list of versions (docs/decisions/0089).
//
// A row's *origin* is a cell such as "essay#3fa2c1.09be47": the assignment, and the ids of the
// row's latest versions. A copy of the file carries the origin along, so the grader knows which
// version a person started from, and which work that person was shown.
//
// Interface:
//   add_version(history, subject, cells)   appends a version, unless the last one has these cells
//   origin_of(assignment, history)         the text of the origin cell
//   base_of(history, origin)               the index of the newest version that `origin` names
//
// Thread rule: pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace grader {

// Describes what a teacher's decision was about: the submitted work, and the maximum points. A
// field is empty if the decision does not depend on it.
struct DecisionBasis {
  std::string code;    // the fingerprint of the judged files
  std::string answer;  // a digest of the written answer
  std::string max;
  bool operator==(const DecisionBasis&) const = default;
};

struct DecidedCell {
  std::string text;
  DecisionBasis basis;  // what the person saw when entering the text
  DecisionBasis shown;  // what the grader showed in the run that wrote this version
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
