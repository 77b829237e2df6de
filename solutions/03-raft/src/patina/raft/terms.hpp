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
  // BEGIN SOLUTION(3a)
  // STUB: not_implemented("3a", "follow a newer term, refuse requests of an older one");
  if (message.term > state.current_term) become_follower(state, message.term, no_node);
  if (message.term == state.current_term) return true;

  Message answer;
  answer.to = message.from;
  answer.log_index = message.log_index;
  switch (message.type) {
    case MessageType::request_vote:
      answer.type = MessageType::vote_response;
      break;
    case MessageType::append_entries:
    case MessageType::install_snapshot:
      answer.type = MessageType::append_response;
      break;
    default:
      return false;
  }
  send(state, std::move(answer));
  return false;
  // END SOLUTION
}

// Makes this node a follower of `term`. `leader` is the leader of this term, if known.
//   - in a newer term this node has not voted yet; in the same term it keeps its vote;
//   - the election timer goes on, because a newer term is not a message from a leader (paper, 5.2).
//     But a former leader had no running timer, and starts one;
//   - a former leader calls leadership_ended() once it is a follower, for the rules that depend on
//     it.
// REQUIRES: term >= current_term.
inline void become_follower(State& state, Term term, NodeId leader) {
  // BEGIN SOLUTION(3a)
  // STUB: not_implemented("3a", "be a follower; in a newer term, one that has not voted");
  PATINA_ASSERT(term >= state.current_term, "current_term never falls (paper, 5.1)");
  const bool has_led = state.role == Role::leader;
  if (term > state.current_term) {
    // The vote is reset only here: a second vote in one term could elect a second leader. (Mutants
    // 3a-keeps-vote-in-new-term, 3a-forgets-vote-as-follower.)
    state.current_term = term;
    state.voted_for = no_node;
  }
  state.role = Role::follower;
  state.leader = leader;
  if (!has_led) return;
  restart_election_timer(state);
  leadership_ended(state);
  // END SOLUTION
}

}  // namespace patina::raft
