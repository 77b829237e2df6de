// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3e: check-quorum. A leader that hears no majority steps down, and a node that hears a leader
// ignores candidates (thesis, 6.2 and 4.2.3).
//
//   has_live_leader(state)   does this node lead, or has it heard a leader lately?
//   check_quorum(state)      called on each tick of a leader
//
// Contract:
//   - "lately" means less than election_ticks_min ticks ago (state.heard_leader_at), from the known
//     leader of the current term (state.leader). During this time the node ignores a request_vote
//     and even its term, unless the leader asked for the election (Raft::dispatch checks this);
//   - if a leader has not heard from a majority (of each list, if joint) for election_ticks_min
//     ticks, it becomes a follower without a leader in its own term, no sooner, and at the latest
//     after as many ticks more. It counts itself, and uses Peer::heard_at. Otherwise it would go on
//     taking commands that never commit, while others may have elected a new leader.
// See also: etcd's CheckQuorum; logcabin's stepDownThread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

namespace patina::raft {

inline bool has_live_leader(const State& state) {
  // BEGIN SOLUTION(3e)
  // STUB: not_implemented("3e", "say whether a leader was heard lately");
  if (state.role == Role::leader) return true;
  return state.leader != no_node &&
         state.now - state.heard_leader_at < state.config.election_ticks_min;
  // END SOLUTION
}

inline void check_quorum(State& state) {
  // BEGIN SOLUTION(3e)
  // STUB: not_implemented("3e", "step down if no majority was heard lately");
  const bool is_heard = state.configuration.agrees([&](NodeId node) {
    if (node == state.id()) return true;
    const Peer* const peer = state.peer(node);
    return peer != nullptr && state.now - peer->heard_at < state.config.election_ticks_min;
  });
  if (!is_heard) become_follower(state, state.current_term, no_node);
  // END SOLUTION
}

}  // namespace patina::raft
