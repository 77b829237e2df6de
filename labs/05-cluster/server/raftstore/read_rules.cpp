// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/read_rules.hpp>

#include <patina/cluster/leader_lease.hpp>
#include <patina/cluster/replica_reads.hpp>

namespace patina::cluster {

ReadLease::ReadLease() : lease_(std::make_unique<LeaderLease>()) {}
ReadLease::~ReadLease() = default;

Task<bool> ReadLease::still_leads(Leadership& leadership) {
  return lease_->still_leads(leadership);
}
void ReadLease::give_up(raft::Term term) { lease_->give_up(term); }

Task<Reply> serve_read_index(LeadingReplica& leader, mvcc::Timestamp at) {
  return read_point(leader, at);
}

Task<Reply> serve_follower_read(FollowingReplica& replica, AskRegion&& request) {
  return read_here(replica, std::move(request));
}

}  // namespace patina::cluster
