// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/zone_aware_planner.hpp>

#include <patina/cluster/zones.hpp>
#include <server/pd/replica_planner.hpp>
#include <server/pd/zone_planner.hpp>

#include <algorithm>
#include <iterator>

namespace patina::cluster {

namespace {

ZonePlanner region_planner(const Picture& picture, const Zoning& zones) {
  ZonePlanner planner{{}, zones.preferred()};
  for (const NodeSeen& node : picture.nodes) planner.zone_of[node.id] = zones.zone_of(node.id);
  return planner;
}

std::vector<NodeId> choose_pd_voters(const RegionSeen& pd, Sites sites) {
  static constexpr std::size_t voters_min = 3;
  std::vector<NodeId> candidates;
  std::ranges::set_union(pd.members.voters, pd.caught_up, std::back_inserter(candidates));
  std::vector<NodeId> live = candidates;
  std::erase_if(live, [&](NodeId node) { return site_of(sites, node).health == Health::dead; });
  if (live.size() < voters_min) return candidates;
  // goes_first() picks the voter to drop. Among equal candidates, it picks the node with the most
  // replicas. Pretend that each learner has one replica and each voter none, so that a learner does
  // not displace a voter.
  for (Site& site : sites) site.replicas = pd.members.is_voter(site.node) ? 0 : 1;
  std::vector<NodeId> voters = live;
  for (std::size_t size = live.size(); size >= voters_min; --size) {
    if (outlives({voters, {}, {}}, sites)) return voters;
    std::erase(voters, goes_first(voters, pd.leader, sites));
  }
  return live;
}

// The voters do not change while any node is silent, because that node may still come back.
PdPlan plan_pd_in_zones(const RegionSeen& pd, const Picture& picture, const Limits& limits,
                        const Zoning& zones) {
  const Sites sites = region_planner(picture, zones).sites(picture, limits);
  PdPlan plan{pd.members, leader_for(pd.members.voters, pd.leader, zones.preferred(), sites)};
  const auto is_silent = [](const Site& site) { return site.health == Health::silent; };
  if (std::ranges::any_of(sites, is_silent)) return plan;
  plan.members = {choose_pd_voters(pd, sites), {}, {}};
  std::ranges::set_difference(pd.members.everyone(), plan.members.voters,
                              std::back_inserter(plan.members.learners));
  return plan;
}

}  // namespace

Planner zone_aware_planner() {
  Planner planner = replica_planner();
  planner.plan_in_zones = [](const Picture& picture, const Limits& limits, const Zoning& zones) {
    return region_planner(picture, zones)(picture, limits);
  };
  planner.plan_pd = plan_pd_in_zones;
  return planner;
}

}  // namespace patina::cluster
