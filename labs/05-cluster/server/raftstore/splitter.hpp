// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Splitter: splits regions, on request or when they have grown, and creates the new replicas.
//
// Interface:
//   co_await splitter.split(request)        proposes a split; returns the halves, or a region error
//   splitter.on_written(group, bytes)       counts the bytes written to a region
//   splitter.check_size(group)              starts a search for a split key if much was written,
//                                           and once after each restart or split
//   splitter.create_child(note, is_leader)  creates the new region; call it when its parent has
//                                           applied the split
//   splitter.keep_recovered(groups)         after a restart: keeps the recovered logs of the
//                                           children whose splits have yet to be applied again
//   splitter.forget(group)                  the region has left this node
//
// Invariants:
//   - every replica creates the child at the same index of the parent's log;
//   - after a restart, a child keeps its votes and entries from the log. Its parent applies the
//     split again in the first turn of the Ready loop, because the log records that an entry is
//     committed before the entry takes effect;
//   - a late split does not bring back a child that has left this node.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica_set.hpp>

#include <cstdint>
#include <map>
#include <set>
#include <utility>

namespace patina::cluster {

class Splitter {
 public:
  Splitter(const StoreContext& context, ReplicaSet& replicas)
      : context_(context), replicas_(replicas) {}

  Task<Reply> split(SplitRegion request);
  void on_written(GroupId group, std::uint64_t bytes) { written_bytes_[group] += bytes; }
  void check_size(GroupId group);
  void create_child(ReplicaNote child, bool is_leader);
  void keep_recovered(std::map<GroupId, raft::Restored> groups) { recovered_ = std::move(groups); }
  void forget(GroupId group);

 private:
  Task<void> split_if_large(GroupId group);
  Task<void> campaign(GroupId group);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  std::map<GroupId, std::uint64_t> written_bytes_;  // since the last search for a split key
  // For each region in which a search found no split key: half its size. The next search waits
  // until at least that many bytes have been written.
  std::map<GroupId, std::uint64_t> unsplit_bytes_;
  std::map<GroupId, Epoch> measured_;  // the epoch in which a search found no split key
  std::set<GroupId> searching_;
  std::map<GroupId, raft::Restored> recovered_;
};

}  // namespace patina::cluster
