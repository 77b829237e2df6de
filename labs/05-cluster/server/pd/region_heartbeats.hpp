// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RegionHeartbeats: a region leader's side of placement. It describes each region that this node
// leads to the placement driver (scheduler.hpp), and carries out the instruction in the answer.
//
// Interface:
//   heartbeats.send_all()               call it once a second. REQUIRES: the node has a planner
//   heartbeats.on_request(group, key)   samples the load of a region, to find hot keys
//   heartbeats.forget(group)            the region has left this node
//
// Invariants:
//   - a region has at most one heartbeat in flight;
//   - an instruction is carried out only if the region's epoch and members are still those that it
//     names, and no joint configuration is pending.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/asked_keys.hpp>
#include <server/raftstore/membership.hpp>
#include <server/raftstore/splitter.hpp>

#include <map>
#include <string>

namespace patina::cluster {

class RegionHeartbeats {
 public:
  RegionHeartbeats(const StoreContext& context, ReplicaSet& replicas, Membership& membership,
                   Splitter& splitter)
      : context_(context), replicas_(replicas), membership_(membership), splitter_(splitter) {}

  void send_all();
  void on_request(GroupId group, std::string key);
  void forget(GroupId group);

 private:
  RegionSeen describe(const Replica& replica);
  Task<void> send(GroupId group);
  Task<void> execute(Directive directive, raft::Index earlier_commit);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  Membership& membership_;
  Splitter& splitter_;
  std::map<GroupId, AskedKeys> load_;
  std::map<GroupId, raft::Index> commits_;  // commit indexes at the last heartbeat
};

}  // namespace patina::cluster
