// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SnapshotTransfer: sends a region's snapshot to a replica that the log can't catch up, and
// installs the snapshots that this node receives. transfers.hpp has the format of the pages.
//
// Interface:
//   snapshots.send(group, to, message)      starts a transfer, unless one to that node is running
//   co_await snapshots.receive(from, page)  answers the RPC for one page; the last one installs
//   snapshots.installing()                  regions whose rows are in memory, but not durable yet
//   snapshots.oldest_sent(group)            the lowest index of the group's running transfers
//
// Invariants:
//   - Raft learns of a snapshot only after its rows are durable. Until then, a node that had no
//     replica casts no vote in the group;
//   - a new replica overlaps neither another replica on this node nor a snapshot being installed;
//   - a replica that returns accepts no state older than what it had acknowledged (membership.hpp).
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica_set.hpp>
#include <server/raftstore/transfers.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace patina::cluster {

class SnapshotTransfer {
 public:
  SnapshotTransfer(const StoreContext& context, ReplicaSet& replicas)
      : context_(context), replicas_(replicas) {}

  void send(GroupId group, NodeId to, raft::Message message);
  Task<Reply> receive(NodeId from, TakePage page);

  const std::map<GroupId, ReplicaNote>& installing() const { return installing_; }
  std::optional<raft::Index> oldest_sent(GroupId group) const;

 private:
  Task<void> send_pages(GroupId group, NodeId to, raft::Message message);
  bool may_accept(const Region& region) const;
  Task<Reply> install(ArrivedRegion arrived);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  PagesIn pages_in_;
  std::map<GroupId, ReplicaNote> installing_;
  std::map<std::pair<GroupId, NodeId>, raft::Index> sending_;  // the last entry in their rows
  std::uint64_t last_transfer_ = 0;
};

}  // namespace patina::cluster
