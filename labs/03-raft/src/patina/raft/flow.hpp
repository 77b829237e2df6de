// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3g: flow control: a window for each peer, and a limit on uncommitted data. The thesis
// describes pipelining (10.2.2), but not these limits, which follow etcd.
//
// Interface:
//   replicate_in_window(state, peer, heartbeat)   send_append calls it in place of replicate (3b)
//   on_answer_in_window(state, peer, answer)      an append_response came; 3b handles it afterwards
//   has_room(state, commands)                     may propose accept these commands?
//   count_uncommitted(state)                      called when this node becomes leader
//   on_appended(state, entry)                     called when the leader's log has grown
//   on_committed(state, range)                    called when more entries are committed
// REQUIRES of all: role is leader.
//
// Three states of a peer:
//   probe       next_index is a guess: for a new leader, and after a refusal. One message
//               with entries tries it, and next_index stays. The leader sends no more entries until
//               the peer has answered this message or a later heartbeat
//   replicate   the peer has agreed to all before next_index (Peer::is_confirmed): a pipeline.
//               next_index moves on with each message, which stays in Peer::inflights until the
//               peer agrees to its last entry
//   snapshot    the entry at next_index is compacted away: send_snapshot (3d). Then, as in probe,
//               the peer gets only heartbeats until the snapshot has arrived
// Peer::is_probing belongs to 3b and 3d: it is true while a message tries next_index.
// on_append_response resets it, and works here as before: it moves match_index and next_index, and
// sends through send_append. After a refusal it may send one message itself, and that is the probe.
// If your 3b resets it at a late agreement, the peer stays in probe, and may get another one.
// Outside of `replicate` the window is empty, because a probe does not count.
//
// Sending. Always send a heartbeat, without entries if none may be sent. Messages begin at
// next_index and are filled as in 3b (message_entries_max, message_bytes_max). Into an empty window
// one message may always go. Otherwise the window, with the new message, may have at most
// inflight_messages_max messages and inflight_bytes_max bytes of data. Entries without room wait,
// and are sent later in messages as full as possible, not one by one. A new commit_index is sent
// with the next message. Only a peer without messages in flight may get one extra message for it.
// It is better to send none to a peer that has not answered its probe or snapshot.
//
// Answers. An answer that agrees frees the window up to its log_index. If this is next_index - 1 or
// more, the peer is in replicate. So the answer to a heartbeat frees a window even if all other
// answers were lost. A refusal, unless it is out of date (see 3b), empties the window, because the
// peer will refuse the later messages too, and the peer is in probe. Late and duplicate answers
// make no room. But outside of a probe, a refusal at or above next_index may count or be ignored.
//
// Uncommitted. state.uncommitted_bytes is the size of the uncommitted data in the leader's log,
// including data from before its election. has_room is false if this and the new commands together
// exceed uncommitted_bytes_max. But if nothing is uncommitted, commands of any size are accepted,
// and commands without data always are. Entries without data may count as nothing uncommitted.
//
// append_to_peer of append_messages.hpp is given. Do not use the helpers of your 3b here, because
// its replicate knows no window. Thread rule: one thread.
// See also: etcd's tracker.Progress, MaxInflightMsgs, MaxInflightBytes, MaxUncommittedEntriesSize.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/append_messages.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>

namespace patina::raft {

namespace detail {
// Helpers of your own.
}  // namespace detail

inline void replicate_in_window(State& state, Peer& peer, bool is_heartbeat) {
  not_implemented("3g", "send a peer what it lacks, as far as its window has room");
}

inline void on_answer_in_window(State& state, Peer& peer, const Message& answer) {
  not_implemented("3g", "free the window, or empty it after a refusal");
}

inline bool has_room(const State& state, std::span<const Bytes> commands) {
  not_implemented("3g", "say whether so much more may wait to be committed");
}

inline void count_uncommitted(State& state) {
  not_implemented("3g", "count what the log holds after commit_index");
}

inline void on_appended(State& state, const Entry& entry) {
  not_implemented("3g", "count the entry's data as not committed");
}

inline void on_committed(State& state, IndexRange committed) {
  not_implemented("3g", "count the entries' data no more");
}

}  // namespace patina::raft
