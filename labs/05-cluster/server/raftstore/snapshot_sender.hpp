// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SnapshotSender: streams a region's snapshot to a replica that the log cannot catch up.
//
// For Raft, the snapshot of a region is a token without rows. When Raft wants to send a snapshot,
// the current rows are sent in pages, and then Raft's message, with the index and term of these
// rows. The receiver passes the message to its own Raft once the rows are durable. After a crash
// before that, the replica is still behind; after a later crash, it is up to date.
//
// Interface:
//   sender.send(group, to, message)   starts a transfer if there is room for one; Raft asks again
//   sender.needs(group)               after which entries the group's transfers need the log
//
// Invariants:
//   - two transfers run at a time at most, one to each node, with one page in flight each;
//   - groups take turns at a node. It refuses a region that has split off until it has the parent's
//     snapshot, so the attempts of such regions must not crowd that one out;
//   - no page of a view that has failed is sent;
//   - a follower catches up under any load. If the log was compacted past one transfer, the next
//     one holds it, and the region's writes back off if that takes too much memory.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica_set.hpp>

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace patina::cluster {

class SnapshotSender {
 public:
  struct Need {
    raft::Index after;
    bool holds_log = false;
  };

  SnapshotSender(const StoreContext& context, ReplicaSet& replicas)
      : context_(context), replicas_(replicas) {}

  void send(GroupId group, NodeId to, raft::Message message);
  std::vector<Need> needs(GroupId group) const;

 private:
  using Target = std::pair<GroupId, NodeId>;
  struct Waiter {
    GroupId group;
    Time asked;  // most recently
  };

  bool is_first_in_line(Target target);
  Task<void> transfer(Target target, raft::Message message);
  Task<bool> stream(Target target, raft::Message message);  // returns true iff all pages arrived

  const StoreContext& context_;
  ReplicaSet& replicas_;
  std::map<Target, Need> sending_;  // also during the backoff that follows
  std::set<NodeId> streaming_;
  std::map<NodeId, std::deque<Waiter>> lines_;
  std::set<Target> outrun_;
  std::uint64_t last_transfer_ = 0;
};

}  // namespace patina::cluster
