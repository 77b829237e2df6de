// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3i: a leader hands over its leadership (thesis, 3.10).
//
//   request_transfer(state, to)      the host wants `to` to lead. REQUIRES: role is leader
//   go_on_with_transfer(state)       called at each tick and each answer: does the next step
//   on_timeout_now(state, message)   the leader asks this node to take over
//
// Contract for the leader:
//   - `to` must be another node and a voter (in a joint configuration, of either list). Otherwise
//     the result is Refusal::invalid, and nothing changes. During a transfer (state.transfer_to), a
//     transfer to a third node is refused as `transferring`. A repeated request for the same node
//     is accepted, but changes nothing, not even the deadline. If both refusals apply, either will
//     do;
//   - an accepted transfer appends no entry: the result is Proposed{}. A refusal is, for example,
//     {{}, {}, {}, Refusal::invalid}. (refused() of raft.hpp is not visible here; don't copy it);
//   - the leader sends the missing entries to `to`. As soon as the match_index of `to` is the end
//     of the log, which may be at once, the leader sends it timeout_now, once for each transfer
//     (state.is_transfer_sent). Earlier, `to` would lose the election, because its log is older.
//     Meanwhile propose and change are refused (Raft checks transfer_to), otherwise the end of the
//     log would keep moving;
//   - the transfer ends when the node no longer leads, when `to` is no longer a voter, or
//     election_ticks_min ticks after the request. Then transfer_to is no_node. The time limit is
//     needed because `to` may be dead, and the cluster needs a leader that takes commands;
//   - a leader that has sent timeout_now has no lease for the rest of its term
//     (state.lease.is_given_up), because the message may arrive late, and then start an election at
//     once (etcd #12704 asks about this case).
// Contract for the receiver of timeout_now: a voter that is a follower in this term (Raft checks
// the term) stands for election at once, without a pre-vote. Its request_votes are marked with
// is_transfer, so nodes that hear the leader answer them too (send() marks them while
// state.is_asked_to_lead). Its later elections are not marked. All other nodes ignore timeout_now.
// See also: etcd MsgTransferLeader and MsgTimeoutNow; openraft d000ee20; hashicorp/raft 62eaa1c.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

namespace patina::raft {

inline Proposed request_transfer(State& state, NodeId to) {
  not_implemented("3i", "begin to hand leadership over, or refuse");
}

inline void go_on_with_transfer(State& state) {
  not_implemented("3i", "tell the node to stand once it has everything, or give up");
}

inline void on_timeout_now(State& state, const Message&) {
  not_implemented("3i", "stand for election at once");
}

}  // namespace patina::raft
