// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3c: what a node writes to disk, and which messages wait for it (paper, Figure 2; thesis,
// 10.2.1).
//
// In a crash a node forgets everything that is not on disk. So it must not send promises that it
// could forget: a vote, its candidacy (a vote for itself) and "I have your entries" wait in
// Ready::after_persist. A leader's messages need not wait: its term and vote were on disk before it
// could win, and the followers' disks may write the entries at the same time as its own. The leader
// just does not count itself before its disk is done.
//
// Contract:
//   waits_for_disk(message)   must the message wait? All answers do, and RequestVote; a leader's
//                             messages only while its term is not durable (a single node wins at
//                             once). Pre-votes change nothing, so they never wait. Their answers,
//                             and timeout_now in a durable term, may wait or not
//   has_work()                is there work for a Ready?
//   take_ready()              takes out all of this work:
//     number       1, 2, ...
//     hard_state   iff term, vote or commit differ from the last one, or from that at the start
//     append       entries from the first one on that is new, or was replaced, since the last Ready
//     snapshot, is_install      of Persistence (3d)
//     must_sync    iff term or vote changed, entries are appended or a snapshot is installed. A new
//                  commit index alone, or the node's own snapshot, may be lost without harm
//     committed    committed entries since the last Ready. The host syncs before it applies them,
//                  so they are durable here too. (It need not wait for that: a majority has
//                  them.)
//   on_persisted(number)      this Ready is on disk. Meanwhile the log may have grown, and entries
//                             of it may have been replaced: these do not count. A leader checks
//                             again what is committed
//   durable_index()           up to here the current log is on disk. Entries that a snapshot has
//                             replaced may count or not
// There is only one Ready at a time; Raft makes sure of that. Past ones take up no memory.
// Invariants: the log really is on disk up to durable_index. All entries before append.first were
// given out before, and have not changed since.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <utility>

namespace patina::raft {

inline bool waits_for_disk(const State& state, const Message& message) {
  // BEGIN SOLUTION(3c)
  // STUB: not_implemented("3c", "say which messages have to wait for the disk");
  switch (message.type) {
    case MessageType::pre_vote:
    case MessageType::pre_vote_response:
      return false;
    case MessageType::append_entries:
    case MessageType::install_snapshot:
    case MessageType::timeout_now:
      return state.persistence.durable_term < state.current_term;
    default:
      return true;
  }
  // END SOLUTION
}

inline bool has_work(const State& state) {
  // BEGIN SOLUTION(3c)
  // STUB: not_implemented("3c", "say whether there is anything for a Ready");
  const HardState hard_state{state.current_term, state.voted_for, state.commit_index};
  return !state.outbox.now.empty() || !state.outbox.after_persist.empty() ||
         state.persistence.snapshot != nullptr || state.persistence.handed != hard_state ||
         state.log.first_unwritten() <= state.log.last() ||
         state.handed_index < state.commit_index;
  // END SOLUTION
}

inline Ready take_ready(State& state) {
  // BEGIN SOLUTION(3c)
  // STUB: not_implemented("3c", "take out what is to be written, sent and applied");
  Persistence& persistence = state.persistence;
  const HardState hard_state{state.current_term, state.voted_for, state.commit_index};
  Ready ready;
  ready.number = ++persistence.number;
  ready.append = {state.log.first_unwritten(), state.log.last()};
  ready.snapshot = std::exchange(persistence.snapshot, nullptr);
  ready.is_install = std::exchange(persistence.is_install, false);
  ready.must_sync = hard_state.term != persistence.handed.term ||
                    hard_state.vote != persistence.handed.vote || !ready.append.is_empty() ||
                    ready.is_install;
  if (hard_state != persistence.handed) ready.hard_state = persistence.handed = hard_state;
  ready.now.swap(state.outbox.now);
  ready.after_persist.swap(state.outbox.after_persist);
  ready.committed = {state.handed_index + 1, state.commit_index};
  state.handed_index = state.commit_index;
  // Entries that this Ready replaces are durable only when the Ready is on disk.
  persistence.durable = durable_index(state);
  persistence.out_last = state.log.last();
  state.log.mark_written();
  return ready;
  // END SOLUTION
}

inline void on_persisted(State& state, std::uint64_t number) {
  // BEGIN SOLUTION(3c)
  // STUB: not_implemented("3c", "note what is durable now");
  PATINA_ASSERT(number == state.persistence.number, "the Ready that is out is the last one");
  state.persistence.durable = state.persistence.out_last;
  state.persistence.durable_term = state.persistence.handed.term;
  if (state.role == Role::leader) advance_commit(state);
  // END SOLUTION
}

inline Index durable_index(const State& state) {
  // BEGIN SOLUTION(3c)
  // STUB: not_implemented("3c", "say up to where the log is on disk, as it stands now");
  // An entry that was replaced since the last Ready is not durable, whatever the disk has there.
  return std::min(state.persistence.durable, state.log.first_unwritten() - 1);
  // END SOLUTION
}

}  // namespace patina::raft
