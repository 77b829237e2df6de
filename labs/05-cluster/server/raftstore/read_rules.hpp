// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rules of lease reads and follower reads, as the raftstore calls them.
//
// Interface:
//   ReadLease                              wraps LeaderLease (leader_lease.hpp)
//   serve_read_index(leader, at)           forwards to read_point (replica_reads.hpp)
//   serve_follower_read(replica, request)  forwards to read_here (replica_reads.hpp)
//
// Task 5j has the rules and their contracts. This header does not include the task, so that an edit
// in 5j does not recompile the raftstore. Each function returns the task's own Task, and adds no
// coroutine frame.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/reading.hpp>

#include <memory>

namespace patina::cluster {

class LeaderLease;

class ReadLease {
 public:
  ReadLease();
  ~ReadLease();

  Task<bool> still_leads(Leadership& leadership);
  void give_up(raft::Term term);

 private:
  std::unique_ptr<LeaderLease> lease_;
};

Task<Reply> serve_read_index(LeadingReplica& leader, mvcc::Timestamp at);
Task<Reply> serve_follower_read(FollowingReplica& replica, AskRegion&& request);

}  // namespace patina::cluster
