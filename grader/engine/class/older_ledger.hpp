// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads what version 0.7.0 or an earlier one knew about a class: its ledger of published rows, and
// the one sheet decisions.csv.
//
// Interface:
//   read_older_ledger(folder, encoding, parts)   a UsageError says what has to be corrected first
//   read_older_sheet(file, encoding, ledger)     its last step: adds what decisions.csv says
//   row.grade(cells)                             the grade that those versions gave for these cells
//
// Thread rule: files are only read.
#pragma once

#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/term.hpp>

namespace grader {

inline constexpr const char* older_sheet = "decisions.csv";

// The filled cells of a row, by their headings: decision, score, remark, written, written 2, ..
using OlderCells = std::map<std::string, std::string>;

struct OlderPart {
  Hundredths max;
  std::optional<std::size_t> index;  // among today's parts; none if the part was removed
};

struct OlderRow {
  Learner learner;
  Assessment published;
  std::optional<Hundredths> max;           // none if the grader failed
  std::map<std::string, OlderPart> parts;  // by heading
  bool is_late = false;
  std::string time;
  bool lacks_checksums = false;    // 0.4.0 knew texts, and only the names of other documents
  std::set<std::string> exported;  // grades, and Moodle's comments

  OlderCells applied;  // by the last run
  OlderCells typed;    // in decisions.csv; `applied` if that has no such row
  std::string others;  // the cells of columns that the teacher has added
  // Is it unknown which upload or maximum `typed` is about? A change was pending, or the row comes
  // from a copy that was made before the last upload.
  bool is_in_doubt = false;
  std::set<std::string> present_versions;  // of the row in 0.7.0, that show its last upload
  bool is_unsettled = false;               // a held entry kept it from getting its first grade

  [[nodiscard]] std::optional<Hundredths> grade(const OlderCells& cells) const;
};

struct OlderLedger {
  std::map<std::string, OlderRow> rows;  // by the learner's key
  std::set<std::string> dropped;
};

OlderLedger read_older_ledger(const std::filesystem::path& folder, const std::string& encoding,
                              const std::vector<WrittenPart>& parts);
void read_older_sheet(const std::filesystem::path& file, const std::string& encoding,
                      OlderLedger& ledger);
std::string older_cell(const OlderCells& cells, const std::string& heading);  // empty if not filled

}  // namespace grader
