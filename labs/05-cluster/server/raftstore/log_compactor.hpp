// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LogCompactor: tracks up to which log entry each region's rows are durable in SQLite, and compacts
// the log up to there.
//
// Interface:
//   compactor.start()                   call it after a restart, while all applied entries are
//                                       durable
//   compactor.begin_flush()             returns the notes (see below) that the flush stores with
//                                       its rows
//   compactor.end_flush(index, state, segments)
//                                       call it when that flush is durable. `state` is the
//                                       placement driver's state at `index`, and becomes its
//                                       snapshot. `segments` is the number of WAL files
//   compactor.durable(group)            the last entry whose rows are in SQLite
//   compactor.forget(group)             the region has left this node
//
// A note is a small named record that SQLite stores with the rows. There are two kinds here:
//   "region/7"   a region, the last entry that its rows contain, and its members
//   "left/7"     a tombstone: this node's last vote and last entry in a region that it no longer
//                holds. If "region/7" exists too, the region has returned to this node, and the
//                tombstone is outdated
//
// Invariants: the log keeps every entry after a region's durable index. It also keeps earlier
// entries for followers that lag, but at most MemoryLimits::log_bytes of them, unless a snapshot
// transfer holds the log (snapshot_sender.hpp).
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/snapshot_sender.hpp>

#include <map>
#include <string>

namespace patina::cluster {

class LogCompactor {
 public:
  LogCompactor(const StoreContext& context, const ReplicaSet& replicas,
               const SnapshotSender& snapshots)
      : context_(context), replicas_(replicas), snapshots_(snapshots) {}

  void start();
  storage::Notes begin_flush();
  void end_flush(raft::Index pd_applied, std::string pd_state, std::uint64_t segments);
  raft::Index durable(GroupId group) const;
  void forget(GroupId group);

 private:
  // Returns the index up to which the group's log can be compacted. Subtracts the bytes that it
  // keeps for lagging followers from `spare_bytes`.
  raft::Index compact_index(GroupId group, raft::Index flushed, std::uint64_t& spare_bytes) const;

  const StoreContext& context_;
  const ReplicaSet& replicas_;
  const SnapshotSender& snapshots_;
  std::map<GroupId, raft::Index> flushing_;  // applied indexes of the running flush
  std::map<GroupId, raft::Index> durable_;
};

}  // namespace patina::cluster
