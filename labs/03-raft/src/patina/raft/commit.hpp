// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3b: when an entry is committed (paper, 5.3, 5.4.2 and Figure 2, "Rules for Servers,
// Leaders").
//
// Interface:
//   majority_match(state, voters)   the highest index that more than half of `voters` surely
//                                   have: a peer up to its match_index, this node up to
//                                   committable_index() of doors.hpp (before 3c its last entry).
//                                   Each voter is this node or a peer
//   advance_commit(state)           for a leader, called whenever one of these has grown: moves
//                                   commit_index up to that index, if its entry is of current_term
//
// Between two configurations (is_joint) both majorities must hold an entry: the smaller of both
// counts. An entry of an earlier term is never committed by counting, however many nodes have it,
// because a later leader might still lack it (paper, Figure 8). It is committed together with the
// first entry of current_term after it. For this reason a new leader begins with a no-op
// (begin_leadership). send_append tells the followers a new commit_index, soon or with the next
// message.
//
// Invariants: commit_index never falls.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>

namespace patina::raft {

namespace detail {
// Helpers of your own.
}  // namespace detail

inline Index majority_match(const State& state, const std::vector<NodeId>& voters) {
  not_implemented("3b", "find the highest index that a majority holds");
}

inline void advance_commit(State& state) {
  not_implemented("3b", "commit what a majority holds, if it is of this term");
}

}  // namespace patina::raft
