// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReplicaSurvey: which replicas in the whole cluster are behind or do not vote yet. This file
// computes that from the nodes' reports, which surveyor.hpp collects.
//
// Interface:
//   goals_of(reports)    each group's goal: what it had committed at the time of the reports
//   judge_replicas(goals, reports, config, shape)
//                        which replicas have not reached the goals, by the same or later reports
//   survey.is_ready()    each replica that the nodes should hold votes, and keeps up
//
// Under load, a follower always trails its leader a little. So a replica counts as behind only if
// it has not stored and applied what was committed a moment ago, does not exist yet, or does not
// hear from its leader. While the nodes' replication factors differ or are unknown, the survey
// requires only the replicas that all nodes agree on.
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
  std::map<NodeId, std::uint64_t> behind;  // for each node, in how many Raft groups it is behind
  std::vector<NodeId> unanswered;          // nodes that did not answer, or are silent
  std::vector<NodeId> outdated;            // nodes whose version is too old to report
  std::uint64_t leaderless = 0;            // Raft groups without a leader
  std::uint64_t under_replicated = 0;      // regions with too few voters that are up and not behind
  std::map<NodeId, std::uint64_t> without_vote;  // groups in which a node has yet to get its vote
  std::uint64_t fragile = 0;  // groups that lose their quorum with any one of their voters
  std::map<GroupId, raft::Index> commits;
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // nodes whose disks are too slow for elections

  // The number of groups in which the node is behind or has no vote.
  [[nodiscard]] std::uint64_t lagging(NodeId node) const;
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
  // On a leader: how far each replica has synced, including the leader itself.
  std::vector<FollowerMatch> followers;
};
inline auto fields(ReplicaReport& r) {
  return std::tie(r.group, r.epoch, r.leader, r.commit, r.applied, r.members, r.followers);
}

using GroupReports = std::map<GroupId, ReplicaReport>;

struct NodeReports {
  std::map<NodeId, GroupReports> current;
  std::set<NodeId> outdated;  // nodes too old to report; only a leader can tell how far they are
  // Each node's replication factor, if it has reported one. 0: every node holds every region.
  std::map<NodeId, std::uint64_t> replicas{};
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // as in NodeStatus, if reported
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
