// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SnapshotReceiver: stages the pages of a region's snapshot on disk, and installs it with one
// SQLite transaction. snapshot_sender.hpp describes the protocol.
//
// Interface:
//   co_await receiver.receive(from, page)   answers the RPC for one page; the last one installs
//   receiver.is_installing(group)           the snapshot is complete, and not yet durable
//   receiver.drop_abandoned()               drops the transfers whose sender has gone silent; call
//                                           it periodically
//
// Invariants:
//   - Raft learns of a snapshot only after its rows are durable. Until then, a node that had no
//     replica casts no vote in the group, and an existing replica is paused;
//   - a snapshot from a replica that is not leader (raft_transport.hpp) only creates a replica. It
//     does not tell Raft of any leader;
//   - an install that has begun runs to its end, even if the RPC with the last page is cancelled;
//   - a new replica overlaps neither another replica on this node nor a snapshot being installed;
//   - a replica that returns accepts no state older than what it had acknowledged (membership.hpp).
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica_set.hpp>
#include <server/raftstore/snapshot_pages.hpp>

#include <cstdint>
#include <map>
#include <memory>

namespace patina::cluster {

class SnapshotReceiver {
 public:
  SnapshotReceiver(const StoreContext& context, ReplicaSet& replicas, storage::Directory& files,
                   Offload& background)
      : context_(context), replicas_(replicas), files_(files), background_(background) {}

  Task<Reply> receive(NodeId from, TakePage page);
  bool is_installing(GroupId group) const { return installing_.contains(group); }
  void drop_abandoned();

 private:
  struct Arriving {
    NodeId from;
    std::uint64_t transfer = 0;
    std::uint64_t next_page = 0;
    Time heard{};
    std::shared_ptr<StagedPages> staged;  // all pages but the last; null while there is none
  };

  bool may_accept(const Region& region) const;
  Task<Reply> stage(std::shared_ptr<StagedPages> staged, std::string rows);
  Task<Reply> install(TakePage last, std::shared_ptr<StagedPages> staged);
  storage::Batch without_safepoint(const storage::Batch& rows);
  void finish(const ReplicaNote& note, const raft::Message& message);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  storage::Directory& files_;
  Offload& background_;
  std::map<GroupId, Arriving> arriving_;
  std::map<GroupId, KeyRange> installing_;
};

}  // namespace patina::cluster
