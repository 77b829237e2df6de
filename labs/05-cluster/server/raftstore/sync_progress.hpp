// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SyncProgress: which entries of the node's log are not on disk yet, and how long its syncs take.
// Groups reports the events, and the node's status and its survey read the results.
//
// A leader needs this to report its own progress. The commit index does not show that, because
// followers can commit entries that the leader has not synced.
// Invariant: one sync runs at a time, and it covers all that was written before it began.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/log_record.hpp>

#include <map>
#include <optional>

namespace patina::cluster {

class SyncProgress {
 public:
  void on_written(GroupId group, raft::Index entry) { waiting_.try_emplace(group, entry); }
  void on_sync_begun();
  void on_sync_ended();
  void tick();
  // Call it when some group has no leader, and recent_ticks() is too long for an election.
  void on_election_stalled();

  [[nodiscard]] std::optional<raft::Index> first_unsynced(GroupId group) const;
  // For how long the current sync has been running; 0: there is none.
  [[nodiscard]] raft::Ticks running_ticks() const;
  // The duration of the current sync or of the last one, whichever is longer. The last one counts
  // only for memory_ticks after its end.
  [[nodiscard]] raft::Ticks recent_ticks() const;
  // recent_ticks() if an election has stalled lately, and otherwise 0.
  [[nodiscard]] raft::Ticks stalling_ticks() const;

 private:
  static constexpr raft::Ticks memory_ticks = 200;  // ten seconds, at the default tick

  // For each group: the first entry that the current sync covers (syncing_), and the first entry
  // that waits for the next sync (waiting_).
  std::map<GroupId, raft::Index> syncing_, waiting_;
  raft::Ticks now_ = 0;
  std::optional<raft::Ticks> begun_at_, stalled_at_;
  raft::Ticks ended_at_ = 0;
  raft::Ticks last_ticks_ = 0;
};

}  // namespace patina::cluster
