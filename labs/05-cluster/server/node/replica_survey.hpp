// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReplicaSurvey: which replicas of the whole cluster are behind or do not vote yet, and how that
// follows from what each node reports. surveyor.hpp collects the reports.
//
// Interface:
//   goals_of(reports)                what each group had committed when they were made
//   judge_replicas(goals, reports, config, shape)   who has not reached them, by these or later
//                                    reports
//   survey.is_ready()                each replica that the nodes should hold votes, and keeps up
//
// Under load no follower is ever level with its leader. So a replica is behind if it has not stored
// and applied what was committed a moment ago, does not exist yet, or does not hear its leader.
// While the nodes' flags differ or are unknown, the survey asks only for what all of them want.
// Thread rule: value types and pure functions.
#pragma once

#include <server/common/node_config.hpp>

#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <vector>

namespace patina::cluster {

struct ReplicaSurvey {
  std::map<NodeId, std::uint64_t> behind;  // for each node, in how many Raft groups
  std::vector<NodeId> unanswered;          // the silent ones too
  std::vector<NodeId> outdated;            // their version makes no report
  std::uint64_t leaderless = 0;            // Raft groups
  std::uint64_t under_replicated = 0;      // regions with too few voters that are up and not behind
  std::map<NodeId, std::uint64_t> without_vote;  // groups in which a node has yet to get its vote
  std::uint64_t fragile = 0;  // groups that lose their quorum with any one of their voters
  std::map<GroupId, raft::Index> commits;
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // nodes whose disks are too slow for elections

  [[nodiscard]] std::uint64_t lagging(NodeId node) const;  // behind, or without a vote
  [[nodiscard]] bool has_laggards() const;
  [[nodiscard]] bool is_ready() const;
};

struct FollowerMatch {
  NodeId node;
  raft::Index index;
};
inline auto fields(FollowerMatch& m) { return std::tie(m.node, m.index); }

struct ReplicaReport {
  GroupId group;
  Epoch epoch;
  NodeId leader;
  raft::Index commit, applied;
  raft::Configuration members;
  std::vector<FollowerMatch> followers;  // if it leads: how far each replica has synced, it too
};
inline auto fields(ReplicaReport& r) {
  return std::tie(r.group, r.epoch, r.leader, r.commit, r.applied, r.members, r.followers);
}

using GroupReports = std::map<GroupId, ReplicaReport>;

struct NodeReports {
  std::map<NodeId, GroupReports> current;
  std::set<NodeId> outdated;  // they have answered, but only a leader can tell how far they are
  // Each node's replication factor, if it has told it; 0: every node holds every region.
  std::map<NodeId, std::uint64_t> replicas{};
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // as in NodeStatus, if the node has told it
};

struct ClusterShape {
  std::vector<NodeId> leaving;
  bool has_zones = false;
};

std::uint64_t replication_factor(const NodeConfig& config);  // as in NodeReports::replicas

GroupReports goals_of(const NodeReports& reports);
ReplicaSurvey judge_replicas(const GroupReports& goals, const NodeReports& reports,
                             const NodeConfig& config, const ClusterShape& shape = {});

}  // namespace patina::cluster
