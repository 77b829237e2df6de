// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The match indexes of the voters are sorted, and the middle one is committed.
#pragma once

#include <patina/raft/doors.hpp>

#include <algorithm>

namespace patina::raft {

inline Index majority_match(const State& state, const std::vector<NodeId>& voters) {
  std::vector<Index> have;
  for (NodeId voter : voters) {
    if (voter == state.id())
      have.push_back(committable_index(state));
    else
      have.push_back(state.peer(voter)->match_index);
  }
  std::sort(have.begin(), have.end());
  return have[(have.size() - 1) / 2];
}

inline void advance_commit(State& state) {
  Index index = majority_match(state, state.configuration.voters);
  if (state.configuration.is_joint())
    index = std::min(index, majority_match(state, state.configuration.old_voters));
  if (index > state.commit_index && state.log.term_at(index) == state.current_term)
    state.commit_index = index;
}

}  // namespace patina::raft
