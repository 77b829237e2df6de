// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Backs up any decision that a run has read before it disappears, whoever overwrote decisions.csv.
//
// Interface:
//   back_up_lost(folder, before, ledger, learners)   examines the row versions that are newer than
//                                                    `before`. If a cell was cleared or changed, it
//                                                    writes `before` to backups/
//   unread_copies(folder)                            other files there named like decisions.csv
//
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/ledger.hpp>

namespace grader {

struct LostDecisions {
  std::filesystem::path backup;
  std::vector<std::string> lines;  // one per lost cell; if empty, no backup was written
  bool has_scaled = false;         // the command itself has changed written points
};

LostDecisions back_up_lost(const std::filesystem::path& folder, const RowHistories& before,
                           const Ledger& ledger, const ClassRows& learners);
std::vector<std::filesystem::path> unread_copies(const std::filesystem::path& folder);

}  // namespace grader
