// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// No decision that a run has read goes away without a backup, whoever has overwritten the file.
//
// Interface:
//   back_up_lost(folder, before, ledger, learners)   looks at the versions that the ledger has
//                                       added. If a cell is gone or differs, it writes the
//                                       decisions of `before` to backups/
//   unread_copies(folder)               other files there that are named like decisions.csv
//
// Thread rule: one writer a folder.
#pragma once

#include <grader/engine/class/ledger.hpp>

namespace grader {

struct LostDecisions {
  std::filesystem::path backup;
  std::vector<std::string> lines;  // one for each cell; if there is none, there is no backup
  bool has_scaled = false;         // the command itself has changed written points
};

LostDecisions back_up_lost(const std::filesystem::path& folder, const RowHistories& before,
                           const Ledger& ledger, const ClassRows& learners);
std::vector<std::filesystem::path> unread_copies(const std::filesystem::path& folder);

}  // namespace grader
