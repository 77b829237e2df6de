// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReplicaSurvey: which replicas in the whole cluster are behind or do not vote yet. This file
// computes that from the nodes' reports, which surveyor.hpp collects.
//
// Interface:
//   goals_of(reports)    returns a goal for each Raft group: the report with the highest commit
//                        index. Every replica should reach that index
//   judge_replicas(goals, reports, config, shape)
//                        returns the survey, which counts the replicas that have not reached their
//                        goals. `reports` may be newer than the reports that the goals came from
//   survey.is_ready()    true iff all nodes have answered, every group has a leader, and no replica
//                        is missing, behind or still waiting to become a voter
//
// Under load, a follower always trails its leader a little. So a replica counts as behind only if
// it has not stored and applied what was committed a moment ago, does not exist yet, or does not
// hear from its leader. If the nodes' replication factors differ, the survey requires only as
// many replicas as all nodes agree on.
// Thread rule: value types and pure functions.
#pragma once

#include <server/common/node_config.hpp>

#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

namespace patina::cluster {

struct GroupPlacement {
  NodeId leader;  // no_node: no node that has answered leads the group
  raft::Configuration members;
};

struct ReplicaSurvey {
  std::map<NodeId, std::uint64_t> behind;  // for each node, in how many Raft groups it is behind
  std::vector<NodeId> unanswered;          // nodes that did not answer, or are silent
  std::vector<NodeId> outdated;            // of these, the ones whose release is too old
  std::uint64_t leaderless = 0;            // Raft groups without a leader
  std::uint64_t under_replicated = 0;      // regions with too few voters that are up and not behind
  // For each node, the number of groups in which it is still waiting to become a voter.
  std::map<NodeId, std::uint64_t> without_vote;
  std::uint64_t fragile = 0;  // groups that would lose their quorum if one voter failed
  std::map<GroupId, raft::Index> commits;
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // nodes whose disks are too slow for elections
  std::map<GroupId, GroupPlacement> placement{};   // of each group that some node has reported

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
  // Each node's replication factor. 0: every node holds every region.
  std::map<NodeId, std::uint64_t> replicas{};
  std::map<NodeId, std::uint64_t> slow_sync_ms{};  // each node's NodeStatus::slow_sync_ms
};

struct ClusterShape {
  std::vector<NodeId> leaving;
  bool has_zones = false;
};

// Returns how many replicas a region should have, or 0 if every node holds every region.
std::uint64_t replication_factor(const NodeConfig& config);

GroupReports goals_of(const NodeReports& reports);
ReplicaSurvey judge_replicas(const GroupReports& goals, const NodeReports& reports,
                             const NodeConfig& config, const ClusterShape& shape = {});

}  // namespace patina::cluster
