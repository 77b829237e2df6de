// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/common/node_config.hpp>

#include <algorithm>

namespace patina::cluster {

// Counts the Raft groups in which this node still lacks the replica or the vote that it should
// have. Without a planner, a node should have a replica of every region.
std::uint64_t count_repairs(const NodeStatus& status, const NodeConfig& config) {
  // With a fixed list of voters, some nodes are meant to have no vote.
  if (!config.voters.empty()) return 0;
  std::uint64_t count = status.groups.empty() ? 1 : 0;
  for (const GroupStatus& each : status.groups) {
    const raft::Configuration& members = each.raft.configuration;
    if (each.group == map_group && !status.zones.is_empty() && members.has(config.id))
      continue;  // with zones, this node may stay a learner in the placement driver
    const bool must_vote = !config.planner || each.group == map_group;
    count += (must_vote ? !members.is_voter(config.id) : members.is_learner(config.id)) ? 1 : 0;
  }
  if (config.planner) return count;
  for (const Route& route : status.routes) {
    const auto holds = [&route](const GroupStatus& each) {
      return each.group != map_group && each.region.keys.has(route.region.keys.begin);
    };
    count += std::none_of(status.groups.begin(), status.groups.end(), holds) ? 1 : 0;
  }
  return count;
}

std::uint64_t count_under_replicated(const NodeStatus& status, const NodeConfig& config,
                                     const std::vector<NodeId>& silent) {
  const auto is_up = [&silent](NodeId node) { return std::ranges::count(silent, node) == 0; };
  const auto lacks_replicas = [&](const raft::Configuration& members) {
    const std::size_t wanted = config.planner ? config.limits.replicas : members.voters.size();
    return static_cast<std::size_t>(std::ranges::count_if(members.voters, is_up)) < wanted;
  };
  std::uint64_t count = 0;
  for (const GroupStatus& each : status.groups)
    count += each.group != map_group && lacks_replicas(each.raft.configuration) ? 1 : 0;
  for (const RegionSeen& each : status.elsewhere) count += lacks_replicas(each.members) ? 1 : 0;
  return count;
}

}  // namespace patina::cluster
