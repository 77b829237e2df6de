// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReplicaSet: the replicas that this node holds, one for each of its regions.
//
// Interface:
//   replicas.find(group)             the replica; null if this node has none
//   replicas.follower_reads(group)   its FollowerReads. REQUIRES: the replica exists
//   replicas.add(note)               adds a replica. REQUIRES: its Raft group is already in Groups
//   replicas.create(note, vote)      starts its Raft group from the state in the note, and adds it
//   replicas.remove(group)           takes it and its Raft group out of service
//   replicas.drop_retired(now)       frees removed replicas whose tasks have ended
//   co_await replicas.report(group)  tells the placement driver that this node leads the region
//
// Invariants:
//   - each replica has a Raft group in Groups;
//   - a removed replica stays in memory until the deadlines of its tasks have passed. A task may
//     therefore keep a Replica* across a wait that has a deadline.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/follower_reads.hpp>
#include <server/raftstore/store_context.hpp>

#include <map>
#include <memory>
#include <vector>

namespace patina::cluster {

class ReplicaSet {
 public:
  explicit ReplicaSet(const StoreContext& context) : context_(context) {}
  ReplicaSet(const ReplicaSet&) = delete;
  ReplicaSet& operator=(const ReplicaSet&) = delete;
  ~ReplicaSet();

  Replica* find(GroupId group) const;
  const std::map<GroupId, std::unique_ptr<Replica>>& all() const { return replicas_; }
  FollowerReads& follower_reads(GroupId group) { return follower_reads_.at(group); }

  void add(ReplicaNote note);
  void create(ReplicaNote note, const raft::HardState& vote = {});
  void remove(GroupId group);
  void drop_retired(Time now);
  Task<void> report(GroupId group);

 private:
  struct Retired {
    Time until;
    std::unique_ptr<Replica> replica;
    std::map<GroupId, FollowerReads>::node_type reads;
  };

  const StoreContext& context_;
  std::map<GroupId, std::unique_ptr<Replica>> replicas_;
  std::map<GroupId, FollowerReads> follower_reads_;  // has the same keys as replicas_
  std::vector<Retired> retired_;
};

}  // namespace patina::cluster
