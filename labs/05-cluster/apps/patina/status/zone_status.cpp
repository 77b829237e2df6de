// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "zone_status.hpp"

#include <patina/async/patience.hpp>
#include <server/node/node.hpp>

#include <algorithm>
#include <chrono>
#include <set>

namespace patina::app {

Task<cluster::NodeStatus> cluster_status(cluster::Node& node) {
  std::vector<cluster::RegionSeen> regions = co_await ask_placement(node);
  co_return placed_status(node, std::move(regions));
}

Task<std::vector<cluster::RegionSeen>> ask_placement(cluster::Node& node) {
  using Regions = std::vector<cluster::RegionSeen>;
  if (!node.config().planner && node.status().zones.is_empty()) co_return Regions();
  cluster::Question question = cluster::AskPlacement{};
  const Time now = co_await time_now();
  const Time deadline = now + std::chrono::seconds(1);
  auto reply = co_await node.service().asker().ask_map(std::move(question), deadline);
  Regions* const regions = reply.has_value() ? std::get_if<Regions>(&reply.value()) : nullptr;
  if (regions == nullptr) co_return Regions();
  co_return std::move(*regions);
}

cluster::NodeStatus placed_status(const cluster::Node& node,
                                  std::vector<cluster::RegionSeen> regions) {
  cluster::NodeStatus status = node.status();
  for (cluster::RegionSeen& seen : regions) {
    const auto here =
        std::ranges::find(status.groups, seen.region.group, &cluster::GroupStatus::group);
    if (here != status.groups.end()) {
      if (seen.members.has(status.id)) continue;
      status.groups.erase(here);  // this node's replica was removed, but does not know yet
    }
    status.elsewhere.push_back(std::move(seen));
  }
  return status;
}

std::vector<cluster::Route> unplaced_routes(const cluster::NodeStatus& status) {
  std::set<cluster::GroupId> placed;
  for (const cluster::RegionSeen& seen : all_groups(status)) placed.insert(seen.region.group);
  std::vector<cluster::Route> routes = status.routes;
  std::erase_if(routes, [&](const auto& route) { return placed.contains(route.region.group); });
  return routes;
}

cluster::NodeStatus surveyed_status(cluster::NodeStatus status,
                                    const cluster::ReplicaSurvey& survey) {
  for (const cluster::Route& route : unplaced_routes(status)) {
    cluster::RegionSeen& seen = status.elsewhere.emplace_back();
    seen.region = route.region;
    const auto reported = survey.placement.find(route.region.group);
    if (reported == survey.placement.end()) continue;
    seen.leader = reported->second.leader;
    seen.members = reported->second.members;
  }
  return status;
}

std::vector<cluster::RegionSeen> all_groups(const cluster::NodeStatus& status) {
  std::vector<cluster::RegionSeen> groups = status.elsewhere;
  for (const cluster::GroupStatus& here : status.groups) {
    cluster::RegionSeen& seen = groups.emplace_back();
    seen.region.group = here.group;
    seen.leader = here.raft.leader;
    seen.members = here.raft.configuration;
  }
  return groups;
}

std::map<std::string, ZoneShare> shares_of(const cluster::Zoning& zones,
                                           const std::vector<cluster::RegionSeen>& groups) {
  std::map<std::string, ZoneShare> shares;
  for (const cluster::RegionSeen& seen : groups) {
    const bool is_pd = seen.region.group == cluster::map_group;
    for (const cluster::NodeId node : seen.members.everyone()) {
      ZoneShare& share = shares[zones.zone_of(node)];
      const auto votes = static_cast<std::size_t>(std::ranges::count(seen.members.voters, node));
      (is_pd ? share.pd_votes : share.replicas) += votes;
      if (is_pd) share.nodes.push_back(node);  // every node is in the placement driver's group
      if (node == seen.leader && is_pd) share.leads_pd = true;
      if (node == seen.leader && !is_pd) ++share.leaders;
    }
  }
  return shares;
}

std::string members_text(const raft::Configuration& members, const cluster::Zoning& zones) {
  std::map<std::string, std::string> by_zone;
  for (const cluster::NodeId node : members.everyone()) {
    std::string& nodes = by_zone[zones.zone_of(node)];
    nodes += nodes.empty() ? ":" : ",";
    nodes += (members.is_learner(node) ? "+" : "") + raft::to_string(node);
  }
  std::string text;
  for (const auto& [zone, nodes] : by_zone)
    text.append(text.empty() ? "" : " ").append(zone).append(nodes);
  return text;
}

}  // namespace patina::app
