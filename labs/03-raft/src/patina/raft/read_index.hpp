// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3e: ReadIndex, a read without an entry in the log (paper, section 8; thesis, 6.4).
//
//   request_read(state, context)   a client wants to read from this node
//   on_round_heard(state)          a peer has echoed a newer round, or entries were applied
//   refuse_reads(state)            this node no longer leads
//
// Contract:
//   - a leader answers a read only after it has confirmed that it still leads, and the confirmation
//     must be newer than the read. So it sends a new round to all peers (each append_entries
//     carries state.round, and the answer echoes it), and waits for the echo of a majority (in a
//     joint configuration, of both lists). A leader that is the only voter is a majority by itself;
//   - a read sees everything that was committed when it was requested: its index is the
//     commit_index of that moment, or of the moment when its round is sent. The commit_index of a
//     new leader may be lower than that of the previous one. So reads wait until the leader has
//     committed an entry of its own term (etcd #7331);
//   - a read is answered when the entry at its index is applied here: it goes into
//     state.answered_reads with its index, in the order of the requests. Contexts may be equal;
//   - a node that does not lead, or no longer leads, refuses reads: is_refused, and no index;
//   - reads that come while a round is on its way share the next round: a thousand reads cost two
//     rounds, not a thousand.
// There is no need to repeat a lost round here, because each heartbeat carries the newest round.
// Cost: O(peers squared) for each read, however many wait. Answered reads take up no memory.
// See also: etcd's ReadOnlySafe; raft-rs's read_index.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <cstdint>

namespace patina::raft {

namespace detail {

// Helpers of your own go here.

}  // namespace detail

inline void on_round_heard(State& state) {
  not_implemented("3e", "answer the reads whose round has come back from a majority");
}

inline void request_read(State& state, std::uint64_t context) {
  not_implemented("3e", "ask the others whether this node still leads, or refuse");
}

inline void refuse_reads(State& state) {
  not_implemented("3e", "refuse all reads that wait");
}

}  // namespace patina::raft
