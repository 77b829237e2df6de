// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SnapshotSender: streams a region's snapshot to a replica that the log cannot catch up.
//
// Raft's own snapshot of a region is only a placeholder without rows. When Raft wants to send it,
// this class sends the current rows in pages, and then Raft's message, updated with the index and
// term of these rows. The receiver passes the message to its own Raft once the rows are durable.
// After a crash before that point, the replica is still behind; after a later crash, it is up to
// date.
//
// Interface:
//   sender.send(group, to, message)   starts a transfer, unless too many are running. In that case
//                                     Raft asks again later
//   sender.needs(group)               for each transfer of the group, the index after which its
//                                     receiver will need the log's entries
//
// Invariants:
//   - at most two transfers run at a time, at most one to each node, with one page in flight each;
//   - groups take turns at each receiver. After a split, a receiver refuses the child's snapshot
//     until it has the parent's, so the children's attempts must not starve the parent's;
//   - no page is sent from a view that has had a read error;
//   - a follower catches up under any load. If the log was compacted past a snapshot during its
//     transfer, the next transfer holds back compaction. If the log then takes too much memory, the
//     region's writes are throttled.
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
    Time asked;  // when the group last asked to send
  };

  bool is_first_in_line(Target target);
  Task<void> transfer(Target target, raft::Message message);
  Task<bool> stream(Target target, raft::Message message);  // returns true iff all pages arrived

  const StoreContext& context_;
  ReplicaSet& replicas_;
  std::map<Target, Need> sending_;  // running transfers, and those in their backoff
  std::set<NodeId> streaming_;
  std::map<NodeId, std::deque<Waiter>> lines_;
  std::set<Target> outrun_;
  std::uint64_t last_transfer_ = 0;
};

}  // namespace patina::cluster
