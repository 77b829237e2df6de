// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Implements --merge. A co-teacher enters decisions in a copy of decisions.csv, and this file
// merges them into the original.
//
// Interface: merge_copy(copy, ledger, decisions) fills empty cells, and returns a sentence for each
// cell that it does not merge. It throws UsageError if the copy has no decision or belongs to
// another assignment. Whether a merged cell is still valid is decided later, in held_decisions.hpp.
//
// Invariant: a merge does not bring back a value that the teacher has changed or removed in
// decisions.csv since the copy was made. The exception is when the teacher restores a backup:
// either the copy is a file from backups/, or decisions.csv has just been replaced by such a file.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/ledger.hpp>

namespace grader {

struct UnmergedCells {
  std::vector<std::string> conflicts;  // cells that the teacher has to resolve
  std::vector<std::string> withdrawn;  // values that the teacher has since changed or removed
  // True if the ledger does not know which version of decisions.csv a row of the copy started from
  // (decision_history.hpp). The invariant above could not be fully checked for that row.
  bool is_unchecked = false;
};

UnmergedCells merge_copy(const Decisions& copy, const Ledger& ledger, Decisions& decisions);

}  // namespace grader
