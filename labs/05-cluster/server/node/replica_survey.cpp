// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/replica_survey.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

struct ReportedLeader {
  bool is_reported = false;               // some node has told of a replica of the group
  bool has_leader = false;                // and that node has answered
  const ReplicaReport* report = nullptr;  // the leader's, unless it is outdated
};

ReportedLeader reported_leader(GroupId group, const NodeReports& reports) {
  ReportedLeader found;
  for (const auto& [node, groups] : reports.current) {
    const auto replica = groups.find(group);
    if (replica == groups.end()) continue;
    const NodeId leader = replica->second.leader;
    found.is_reported = true;
    found.has_leader = found.has_leader || leader == node || reports.outdated.contains(leader);
    if (leader == node) found.report = &replica->second;
  }
  return found;
}

// REQUIRES: the node has answered.
bool is_behind_goal(NodeId node, const ReplicaReport& goal, const ReportedLeader& lead,
                    const NodeReports& reports) {
  if (reports.outdated.contains(node)) {
    const auto lags = [&](const FollowerMatch& follower) {
      return follower.node == node && follower.index < goal.commit;
    };
    return lead.report != nullptr && std::ranges::any_of(lead.report->followers, lags);
  }
  const GroupReports& groups = reports.current.at(node);
  const auto replica = groups.find(goal.group);
  if (replica == groups.end() || replica->second.applied < goal.commit) return true;
  return lead.has_leader && replica->second.leader == raft::no_node;
}

}  // namespace

bool ReplicaSurvey::has_laggards() const {
  return std::ranges::any_of(behind, [](const auto& each) { return each.second > 0; });
}

bool ReplicaSurvey::is_ready() const {
  return unanswered.empty() && leaderless == 0 && !has_laggards();
}

// The replica that is furthest also knows the members best. One that was removed is never that one.
GroupReports goals_of(const NodeReports& reports) {
  const auto rank = [](const ReplicaReport& replica) {
    return std::tuple(replica.commit, replica.leader != raft::no_node);
  };
  GroupReports goals;
  for (const auto& [node, groups] : reports.current) {
    for (const auto& [group, replica] : groups) {
      ReplicaReport& goal = goals.try_emplace(group, replica).first->second;
      if (rank(replica) > rank(goal)) goal = replica;
    }
  }
  return goals;
}

ReplicaSurvey judge_replicas(const GroupReports& goals, const NodeReports& reports,
                             const NodeConfig& config) {
  const auto has_answered = [&reports](NodeId node) {
    return reports.current.contains(node) || reports.outdated.contains(node);
  };
  ReplicaSurvey survey;
  survey.outdated.assign(reports.outdated.begin(), reports.outdated.end());
  for (const NodeId node : config.nodes) {
    survey.behind[node] = 0;
    if (!has_answered(node)) survey.unanswered.push_back(node);
  }
  for (const auto& [group, goal] : goals) {
    const ReportedLeader lead = reported_leader(group, reports);
    if (lead.is_reported && !lead.has_leader) ++survey.leaderless;
    std::size_t fit_voters = 0;
    for (const NodeId node : goal.members.everyone()) {
      if (!has_answered(node)) continue;
      if (is_behind_goal(node, goal, lead, reports))
        ++survey.behind[node];
      else if (goal.members.is_voter(node))
        ++fit_voters;
    }
    const std::size_t wanted = config.planner ? config.limits.replicas : goal.members.voters.size();
    if (group != map_group && fit_voters < wanted) ++survey.under_replicated;
  }
  return survey;
}

}  // namespace patina::cluster
