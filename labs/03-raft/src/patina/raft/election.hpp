// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3a: leader election (paper, 5.2 and 5.4.1, Figure 2 "RequestVote RPC", "Candidates").
//
// Interface:
//   start_election(state)                 stands for election in a new term
//   on_request_vote(state, message)       gives this node's one vote of the term, or refuses it
//   on_vote_response(state, message)      counts an answer
//   become_leader(state)                  this node has won
//   heard_from_leader(state, message)     another node has won
//   is_up_to_date(state, candidate)       is the candidate's log as good as this one?
//
// Every message here is of the current term, because observe_term() has checked it before.
// Invariants: one vote a term (5.2), and so at most one leader a term (Figure 3, Election Safety).
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

namespace patina::raft {

// Helpers of your own go here.

// Stands for election: becomes a candidate of the next term, in which it knows no leader
// (state.leader is no_node). It forgets the answers of earlier elections, votes for itself,
// restarts its wait, and asks all other voters for their votes, of both configurations if there are
// two (request_vote, with the last entry of its log). It does not ask learners. The only voter of a
// cluster wins with its own vote. (A node that was just removed may stand too, see 3f. Then it
// needs a majority of the others.)
// REQUIRES: not leader.
inline void start_election(State& state) {
  not_implemented("3a", "stand for leader in the next term, and ask for votes");
}

// Answers with a vote_response. The vote is granted iff this node has not voted for another node in
// this term, and the candidate's log is up to date. Then the node remembers its vote and restarts
// its wait. If the same candidate asks again it gets the vote again, because the first answer may
// be lost. A refusal changes nothing. A node answers even if it is no voter in its own
// configuration: the candidate's configuration may be newer, and the candidate counts only voters
// (etcd, campaign_learner_must_vote).
inline void on_request_vote(State& state, const Message& message) {
  not_implemented("3a", "grant the term's one vote, or refuse it");
}

// Counts the answer, if this node is still a candidate. With a majority (in a joint configuration
// one of each list; paper, 6), it becomes leader. If a majority is no longer possible, it may
// become a follower of the same term, and its wait goes on.
inline void on_vote_response(State& state, const Message& message) {
  not_implemented("3a", "count the answer, and lead if a majority has granted");
}

// This node now leads the current term, and state.leader names it. The door leadership_began() does
// the rest: it sets up the peers, sends the first heartbeats, which stop other elections (5.2), and
// appends the first entry (3b).
// REQUIRES: candidate.
inline void become_leader(State& state) {
  not_implemented("3a", "be leader, and let leadership_began() tell everybody");
}

// The message is from the leader of the current term (append_entries or install_snapshot). This
// node becomes its follower, even if it was a candidate (5.2), notes the sender in state.leader,
// and restarts its wait. Its vote stays.
inline void heard_from_leader(State& state, const Message& message) {
  not_implemented("3a", "follow the leader of the term, and begin a new wait");
}

// Is a log that ends with `candidate` at least as up to date as this one? The log whose last entry
// has the later term is more up to date; if the terms are equal, the longer log is (paper, 5.4.1).
inline bool is_up_to_date(const State& state, LastEntry candidate) {
  not_implemented("3a", "compare the last entries: first their terms, then their indexes");
}

}  // namespace patina::raft
