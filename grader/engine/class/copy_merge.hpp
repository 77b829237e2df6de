// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// --merge: merges into decisions.csv the cells that a co-teacher has filled in in a copy of it.
//
// Interface: merge_copy(copy, ledger, decisions) fills empty cells, and returns a sentence for each
// cell that it does not merge. It throws UsageError if the copy has no decision or belongs to
// another assignment. Whether a merged cell is still valid is decided later, in held_decisions.hpp.
//
// Invariant: if decisions.csv has held a value since the copy was made, and the teacher then
// changed or removed that value, the merge does not bring it back. The exception is a restore: the
// copy is a file from backups/, or decisions.csv has just been replaced by such a file.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/ledger.hpp>

namespace grader {

struct UnmergedCells {
  std::vector<std::string> conflicts;  // cells that the teacher has to resolve
  std::vector<std::string> withdrawn;  // values that the teacher has since changed or removed
  bool is_unchecked = false;  // a decision in the copy has an origin that is not in the ledger
};

UnmergedCells merge_copy(const Decisions& copy, const Ledger& ledger, Decisions& decisions);

}  // namespace grader
