// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps a teacher's decisions from getting lost. If a decision that an earlier run read has since
// been changed or removed in decisions.csv, by anybody, the earlier decisions are saved in a
// backup.
//
// Interface:
//   back_up_lost(folder, before, ledger, learners)   examines the row versions that are newer than
//                                                    `before`. If a cell was cleared or changed, it
//                                                    writes `before` to backups/
//   unread_copies(folder)                            other CSV files in the folder with "decisions"
//                                                    in their name
//
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/ledger.hpp>

namespace grader {

struct LostDecisions {
  std::filesystem::path backup;
  std::vector<std::string> lines;  // one per lost cell; if empty, no backup was written
  bool has_scaled = false;         // true if this run had the option `--written-points scale`
};

LostDecisions back_up_lost(const std::filesystem::path& folder, const RowHistories& before,
                           const Ledger& ledger, const ClassRows& learners);
std::vector<std::filesystem::path> unread_copies(const std::filesystem::path& folder);

}  // namespace grader
