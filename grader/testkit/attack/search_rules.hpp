// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the safety rules of the exhaustive search after each command of a script. When the search
// finds a bug, its report prints a script that ends as soon as one of these rules is broken. That
// is earlier than any visible harm, so replaying the script shows the bug only if the replay checks
// the same rules. Like the search, the rules support at most three nodes, which all vote, and no
// snapshots.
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
