// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/replica_survey.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

// Returns the report of the group's leader, or null if no leader has answered.
const ReplicaReport* leader_report(GroupId group, const NodeReports& reports) {
  const ReplicaReport* found = nullptr;
  for (const auto& [node, groups] : reports.current) {
    const auto replica = groups.find(group);
    if (replica != groups.end() && replica->second.leader == node) found = &replica->second;
  }
  return found;
}

// A replica may apply an entry before it has synced it, but only synced entries count toward a
// quorum. So this checks both the applied index and the leader's match index.
// REQUIRES: the node has answered.
bool is_behind_goal(NodeId node, const ReplicaReport& goal, const ReplicaReport* leader,
                    const NodeReports& reports) {
  const auto lags = [&](const FollowerMatch& follower) {
    return follower.node == node && follower.index < goal.commit;
  };
  if (leader != nullptr && std::ranges::any_of(leader->followers, lags)) return true;
  const GroupReports& groups = reports.current.at(node);
  const auto replica = groups.find(goal.group);
  if (replica == groups.end() || replica->second.applied < goal.commit) return true;
  if (leader == nullptr) return false;
  return replica->second.members != leader->members || replica->second.leader == raft::no_node;
}

bool is_among(const std::vector<NodeId>& nodes, NodeId node) {
  return std::ranges::count(nodes, node) > 0;
}

// Does the node count as a voter? During a joint configuration only the old voters count, because a
// majority of them is still needed, whatever the new voters do.
bool has_full_vote(const raft::Configuration& members, NodeId node) {
  return members.is_joint() ? is_among(members.old_voters, node) : members.is_voter(node);
}

// Works out which replicas the cluster will promote to voters by itself. The survey waits only for
// those.
class VoteTargets {
 public:
  VoteTargets(const NodeReports& reports, const NodeConfig& config, const ClusterShape& shape)
      : own_factor_(replication_factor(config)),
        has_zones_(shape.has_zones),
        has_fixed_voters_(!config.voters.empty()),
        staying_(config.nodes) {
    for (const NodeId node : shape.leaving) std::erase(staying_, node);
    voters_min_ = voters_for(own_factor_);
    for (const auto& [node, factor] : reports.replicas) {
      voters_min_ = std::min(voters_min_, voters_for(factor));
      do_flags_agree_ = do_flags_agree_ && factor == own_factor_;
    }
    if (has_fixed_voters_) voters_min_ = 0;
  }

  // How many voters a region needs in order not to be under-replicated.
  [[nodiscard]] std::size_t wanted(const raft::Configuration& members) const {
    if (has_fixed_voters_ && own_factor_ > 0) return voters_for(own_factor_);
    return std::max(voters_min_, std::min(members.voters.size(), voters_for(own_factor_)));
  }

  [[nodiscard]] bool awaits(NodeId node, const ReplicaReport& goal) const {
    const raft::Configuration& members = goal.members;
    if (has_full_vote(members, node) || !is_among(staying_, node)) return false;
    if (members.is_voter(node)) return true;
    if (goal.group == map_group)  // with zones, some nodes stay learners permanently
      return !has_fixed_voters_ && (!has_zones_ || !members.has(node) ||
                                    members.voters.size() < voters_for(tolerant_voters));
    if (members.has(node)) return do_flags_agree_;
    return own_factor_ == 0 && !has_fixed_voters_ && do_flags_agree_;
  }

  [[nodiscard]] bool is_fragile(const raft::Configuration& members) const {
    return std::min(members.voters.size(), staying_.size()) < tolerant_voters;
  }

 private:
  static constexpr std::size_t tolerant_voters = 3;  // the fewest voters that survive one failure

  [[nodiscard]] std::size_t voters_for(std::uint64_t factor) const {
    return factor == 0 ? staying_.size() : std::min<std::size_t>(factor, staying_.size());
  }

  std::uint64_t own_factor_;
  bool has_zones_, has_fixed_voters_;
  bool do_flags_agree_ = true;
  std::vector<NodeId> staying_;
  std::size_t voters_min_ = 0;
};

}  // namespace

bool ReplicaSurvey::has_laggards() const {
  return std::ranges::any_of(behind, [](const auto& each) { return each.second > 0; });
}

bool ReplicaSurvey::is_ready() const {
  return unanswered.empty() && leaderless == 0 && !has_laggards() && without_vote.empty() &&
         under_replicated == 0;
}

std::uint64_t ReplicaSurvey::lagging(NodeId node) const {
  return (behind.contains(node) ? behind.at(node) : 0) +
         (without_vote.contains(node) ? without_vote.at(node) : 0);
}

std::uint64_t replication_factor(const NodeConfig& config) {
  return config.planner ? config.limits.replicas : 0;
}

// Takes each group's goal from the replica with the highest commit index. That replica also has the
// newest list of members. A replica that its group has removed never has the highest index.
GroupReports goals_of(const NodeReports& reports) {
  const auto rank = [](const ReplicaReport& replica) {
    return std::tuple(replica.commit, replica.leader != raft::no_node, !replica.followers.empty());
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
                             const NodeConfig& config, const ClusterShape& shape) {
  const auto has_answered = [&reports](NodeId node) { return reports.current.contains(node); };
  ReplicaSurvey survey;
  for (const auto& [node, sync_ms] : reports.slow_sync_ms)
    if (sync_ms > 0) survey.slow_sync_ms[node] = sync_ms;
  for (const NodeId node : config.nodes) {
    survey.behind[node] = 0;
    if (!has_answered(node)) survey.unanswered.push_back(node);
  }
  const VoteTargets targets(reports, config, shape);
  for (const auto& [group, goal] : goals) {
    const ReplicaReport* const leader = leader_report(group, reports);
    const bool is_leaderless = leader == nullptr;
    std::size_t fit_voters = 0;
    for (const NodeId node : config.nodes) {
      if (!has_answered(node)) continue;
      if (goal.members.has(node) && is_behind_goal(node, goal, leader, reports))
        ++survey.behind[node];
      else if (targets.awaits(node, goal))
        ++survey.without_vote[node];
      else if (goal.members.is_voter(node) && !is_leaderless)
        ++fit_voters;
    }
    if (is_leaderless) ++survey.leaderless;
    if (group != map_group && fit_voters < targets.wanted(goal.members)) ++survey.under_replicated;
    if (targets.is_fragile(goal.members)) ++survey.fragile;
    survey.commits[group] = goal.commit;
    survey.placement[group] = {is_leaderless ? raft::no_node : leader->leader, goal.members};
  }
  return survey;
}

}  // namespace patina::cluster
