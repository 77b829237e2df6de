// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3a: terms, which show whether a message is old or new (paper, 5.1 and Figure 2, "Rules for
// Servers", "All Servers").
//
// Interface:
//   observe_term(state, message)            compares terms; called first for each message
//   become_follower(state, term, leader)    makes a follower out of any role
//
// Invariants: current_term never falls; voted_for is reset when the term changes, and only then.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

namespace patina::raft {

// Compares the message's term with this node's. Returns true iff the other rules should handle the
// message.
//   newer: true, but first this node becomes a follower of that term, whatever its role. The term
//          alone does not tell who leads, so `leader` is no_node.
//   same:  true.
//   older: false. The sender must learn the newer term, so a request (request_vote, append_entries,
//          install_snapshot) gets a refusal, which carries it. A response gets no answer, otherwise
//          two nodes would answer each other for ever. Timers and votes do not change.
// A refused append_entries or install_snapshot is an append_response with the request's log_index,
// and without a hint.
// Every message goes through this function, except pre-votes (3e), because they ask about a term
// that has not begun.
inline bool observe_term(State& state, const Message& message) {
  not_implemented("3a", "follow a newer term, refuse requests of an older one");
}

// Makes this node a follower of `term`. `leader` is the leader of this term, if known.
//   - in a newer term this node has not voted yet; in the same term it keeps its vote;
//   - the election timer goes on, because a newer term is not a message from a leader (paper, 5.2).
//     But a former leader had no running timer, and starts one;
//   - a former leader calls leadership_ended() once it is a follower, for the rules that depend on
//     it.
// REQUIRES: term >= current_term.
inline void become_follower(State& state, Term term, NodeId leader) {
  not_implemented("3a", "be a follower; in a newer term, one that has not voted");
}

}  // namespace patina::raft
