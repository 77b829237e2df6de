// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// --merge: takes into decisions.csv what a second grader has entered in a copy of it.
//
// Interface: merge_copy(copy, ledger, decisions) fills empty cells, and returns a sentence for each
// cell that it does not take. A copy without a decision, or of another assignment, is a UsageError.
// Whether a cell that it takes still counts is for held_decisions.hpp to say.
//
// Invariant: a cell that decisions.csv has had since the copy was made is the teacher's own, and
// does not come back. A file of backups/ is meant to bring such cells back, so it does. And so does
// a copy, if a backup has just been put in the place of decisions.csv.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/ledger.hpp>

namespace grader {

struct UnmergedCells {
  std::vector<std::string> conflicts;  // the teacher has to decide
  std::vector<std::string> withdrawn;  // the teacher has changed or removed them since
  bool is_unchecked = false;           // a decision has no origin that the ledger knows
};

UnmergedCells merge_copy(const Decisions& copy, const Ledger& ledger, Decisions& decisions);

}  // namespace grader
