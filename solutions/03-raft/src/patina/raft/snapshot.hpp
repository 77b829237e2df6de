// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3d: snapshots, so that a log need not grow for ever (paper, section 7 and Figure 13).
//
// Each node compacts its own log when its host asks for it: the state machine's state replaces the
// applied entries. A leader needs an old entry only for a peer that is far behind. If the entry is
// gone, this peer gets the snapshot instead, and then the entries after it.
//
// Interface:
//   compact_log(state, index, data)   `data` is the state machine's state after `index`. Makes the
//       newest snapshot from it, with the index, that entry's term and the configuration at that
//       entry. Removes the entries up to it, and keeps all others. Ignores a snapshot that is not
//       newer than the log's base, because a leader may have sent a newer one meanwhile.
//       REQUIRES: index <= applied_index
//   send_snapshot(state, peer)        sends the newest one. From then on the leader assumes
//       that the peer has it, until it refuses a later message. Heartbeats without entries go on,
//       and show whether it has arrived. If it was lost, the peer refuses them, and 3b calls this
//       again. Meanwhile no entries are sent (Peer::is_probing). REQUIRES: role is leader; the peer
//       needs compacted entries
//   on_install_snapshot(state, message)   how a follower handles one. The term was handled before.
//       1. If this node has already committed everything in the snapshot, the snapshot is old:
//          ignore it.
//       2. If this log has the snapshot's last entry, with the same term, it has all of its
//          entries, and they are now known to be committed. Keep the entries after it, because they
//          may be acknowledged.
//       3. Otherwise remove the whole log, however long it is, because it differs from the
//          leader's, or ends too early. The log now begins at the snapshot, with the term of the
//          snapshot's last entry (not current_term). Its entries count as committed, but are not
//          given out one by one. Use the snapshot's configuration. The next Ready says is_install.
//       In each case send an append_response that agrees up to commit_index. That is always true,
//       because every leader has all committed entries. (The snapshot's index will do too.) And it
//       is necessary, otherwise the leader sends the same snapshot again and again.
// Put a new snapshot into `state.snapshot`, and into `state.persistence` (snapshot, is_install),
// where the next Ready takes it out. send() makes answers wait for the disk.
//
// Invariants: log.base() is the snapshot's last entry; commit_index never falls; a shared snapshot
// is never changed. A node keeps only its newest snapshot.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <memory>
#include <utility>

namespace patina::raft {

inline void compact_log(State& state, Index index, Bytes data) {
  // BEGIN SOLUTION(3d)
  // STUB: not_implemented("3d", "put a snapshot in the place of the entries up to index");
  PATINA_ASSERT(index <= state.applied_index, "a snapshot holds what was applied, and no more");
  if (index <= state.log.base().index) return;
  PATINA_ASSERT(!state.persistence.is_install, "who applied an entry has installed what is before");
  state.snapshot = std::make_shared<const Snapshot>(
      Snapshot{index, state.log.at(index).term, configuration_at(state, index), std::move(data)});
  state.log.compact_to(index);
  state.persistence.snapshot = state.snapshot;
  // END SOLUTION
}

inline void send_snapshot(State& state, Peer& peer) {
  // BEGIN SOLUTION(3d)
  // STUB: not_implemented("3d", "send the newest snapshot to a peer");
  PATINA_ASSERT(state.snapshot != nullptr, "a log that was compacted has a snapshot before it");
  PATINA_ASSERT(peer.next_index <= state.snapshot->index, "what is here is sent as entries");
  Message message;
  message.type = MessageType::install_snapshot;
  message.to = peer.id;
  message.snapshot = state.snapshot;
  peer.next_index = state.snapshot->index + 1;
  peer.is_probing = true;
  send(state, std::move(message));
  // END SOLUTION
}

// BEGIN SOLUTION(3d)
// STUB:
namespace detail {

inline void install(State& state, const SnapshotPtr& snapshot) {
  state.log.reset(snapshot->index, snapshot->term);
  state.snapshot = state.persistence.snapshot = snapshot;
  state.persistence.is_install = true;
  state.configuration = snapshot->configuration;
  state.commit_index = state.handed_index = snapshot->index;
}

}  // namespace detail

// END SOLUTION
inline void on_install_snapshot(State& state, const Message& message) {
  // BEGIN SOLUTION(3d)
  // STUB: not_implemented("3d", "take over a snapshot, unless it is old, and answer");
  PATINA_ASSERT(message.snapshot != nullptr, "a snapshot comes whole (3h: or in pieces)");
  const Snapshot& snapshot = *message.snapshot;
  if (state.log.matches(snapshot.index, snapshot.term)) {
    state.commit_index = std::max(state.commit_index, snapshot.index);
  } else if (snapshot.index > state.commit_index) {
    detail::install(state, message.snapshot);
  }
  Message answer;
  answer.type = MessageType::append_response;
  answer.to = message.from;
  answer.is_granted = true;
  answer.log_index = state.commit_index;
  send(state, std::move(answer));
  // END SOLUTION
}

}  // namespace patina::raft
