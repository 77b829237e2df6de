// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3e: pre-vote: before a node begins a new term, it asks whether it could win the election
// (thesis, 9.6).
//
//   start_pre_election(state)             the election timer has run out
//   on_pre_vote(state, message)           another node asks
//   on_pre_vote_response(state, message)  another node answers
//
// Contract:
//   - a pre-candidate changes neither current_term nor voted_for, and has no leader. It restarts
//     its wait, forgets earlier answers, asks all other voters about the term after its own, and
//     counts itself. With a majority (in a joint configuration, of both lists) it stands for
//     election. A single node does so at once;
//   - a node says yes iff the asked term is above its own, the candidate's log is up to date
//     (5.4.1), and the node has no live leader (has_live_leader, check_quorum.hpp). A yes is no
//     promise: the node may say yes to several candidates, and its timer goes on;
//   - a yes carries the term of the question, otherwise the candidate would ignore it as old. A no
//     carries the node's own term, so a candidate with an older term learns the newer one, and
//     becomes a follower in it, without a leader (etcd #8243 for the yes, #8501 for the no);
//   - a yes counts only if this node is still a pre-candidate, and if the yes is for the term that
//     it asks about now. After a no from the same node, it may count or not;
//   - a node that is no longer a pre-candidate may ignore a no, even one with a newer term.
// So a node that returns from a partition disturbs nobody, because its term has not grown
// meanwhile.
// See also: thesis 9.6; etcd's PreVote.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

namespace patina::raft {

namespace detail {

// Helpers of your own go here.

}  // namespace detail

inline void start_pre_election(State& state) {
  not_implemented("3e", "ask the other voters whether they would vote for this node");
}

inline void on_pre_vote(State& state, const Message& message) {
  not_implemented("3e", "say whether this node would vote so, and bind it to nothing");
}

inline void on_pre_vote_response(State& state, const Message& message) {
  not_implemented("3e", "count a yes for the term asked about; learn a term from a no");
}

}  // namespace patina::raft
