// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the safety rules of the exhaustive search between the commands of a script. A run breaks
// these rules before it does visible harm. The search's report prints a script that ends at the
// broken rule, so that script fails only if the same rules are checked here. Like the search, the
// rules support at most three nodes, which all vote, and no snapshots.
// Thread rule: one thread.
#pragma once

#include <testkit/raft/ensemble.hpp>

#include "../raft/promises.hpp"
#include "harm.hpp"

namespace testkit::attack {

class SearchRules {
 public:
  std::optional<Harm> check(raft::Ensemble& nodes);

 private:
  const raft::Names names_{raft::nodes_max, false};
  std::optional<raft::Promises> promises_;
  std::uint32_t promised_ = 0;
  std::array<raft::NodeState, raft::nodes_max> states_;
};

}  // namespace testkit::attack
