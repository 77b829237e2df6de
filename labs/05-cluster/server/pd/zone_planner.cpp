// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/zone_planner.hpp>

#include <patina/cluster/zones.hpp>

namespace patina::cluster {

namespace {

// Updates the replica counts in `sites` for a directive that was just planned, so that the planning
// of the next region sees them. A node that gets a learner gets no second one in this round.
void count_at_once(const Directive& directive, Sites& sites) {
  const Instruction& given = directive.given;
  for (Site& site : sites) {
    const bool is_named = site.node == given.node;
    if (is_named && given.kind == Instruction::Kind::add_learner)
      ++site.replicas, site.has_room = false;
    const bool is_exchanged =
        directive.members && given.members.has(site.node) && !directive.members->has(site.node);
    if (is_exchanged || (is_named && given.kind == Instruction::Kind::remove)) --site.replicas;
  }
}

}  // namespace

std::vector<NodeId> first_places(std::size_t replicas, const Sites& sites) {
  std::vector<NodeId> voters;
  while (voters.size() < replicas) {
    const NodeId next = place_for(voters, sites);
    if (next == raft::no_node) break;
    voters.insert(std::lower_bound(voters.begin(), voters.end(), next), next);
  }
  return voters;
}

Sites ZonePlanner::sites(const Picture& picture, const Limits& limits) const {
  std::map<NodeId, std::pair<std::size_t, std::size_t>> has;  // replicas, learners
  for (const RegionSeen& region : picture.regions) {
    for (const NodeId node : region.members.everyone()) ++has[node].first;
    for (const NodeId node : region.members.learners) ++has[node].second;
  }
  Sites all;
  for (const NodeSeen& node : picture.nodes) {
    const Health health = health_of(node, limits);
    const auto [replicas, learners] = has[node.id];
    const bool has_room = health == Health::well && learners < limits.arrivals_max;
    all.push_back({node.id, zone_of.at(node.id), health, replicas, has_room});
  }
  return all;
}

std::vector<Directive> ZonePlanner::operator()(const Picture& picture, const Limits& limits) const {
  Sites sites = this->sites(picture, limits);
  std::vector<Directive> directives;
  std::set<GroupId> told;
  for (const Instruction& given : instructions_for(picture, limits)) {
    const auto region =
        std::find_if(picture.regions.begin(), picture.regions.end(),
                     [&given](const RegionSeen& each) { return each.region.group == given.group; });
    std::optional<Directive> directive = revised(given, *region, sites, limits);
    if (!directive) continue;
    told.insert(given.group);
    directives.push_back(std::move(*directive));
    count_at_once(directives.back(), sites);
  }
  bool may_move = is_calm(picture, sites, limits) && directives.empty();
  for (const RegionSeen& region : picture.regions) {
    if (told.count(region.region.group) > 0 || region.leader == raft::no_node) continue;
    if (region.members.is_joint() || site_of(sites, region.leader).health != Health::well) continue;
    const NodeId leader = leader_for(region.members.voters, region.leader, preferred, sites);
    const NodeId to = may_move ? better_place(region, sites) : raft::no_node;
    if (leader != region.leader) {
      directives.push_back({instruct(Instruction::Kind::lead, region, leader), {}});
    } else if (to != raft::no_node) {
      directives.push_back({instruct(Instruction::Kind::add_learner, region, to), {}});
      may_move = false;
    }
  }
  return directives;
}

Instruction ZonePlanner::instruct(Instruction::Kind kind, const RegionSeen& region, NodeId node) {
  return {kind, region.region.group, region.region.epoch, region.members, node, {}};
}

std::size_t ZonePlanner::count(const std::vector<NodeId>& nodes, const Sites& sites,
                               Health health) {
  return static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), [&](NodeId node) {
    return site_of(sites, node).health == health;
  }));
}

bool ZonePlanner::is_calm(const Picture& picture, const Sites& sites, const Limits& limits) {
  return std::all_of(picture.regions.begin(), picture.regions.end(),
                     [&](const RegionSeen& region) {
                       return !region.members.is_joint() && region.members.learners.empty() &&
                              region.members.voters.size() == limits.replicas &&
                              count(region.members.voters, sites, Health::dead) == 0;
                     }) &&
         std::none_of(sites.begin(), sites.end(),
                      [](const Site& site) { return site.health == Health::silent; });
}

std::optional<Directive> ZonePlanner::revised(Instruction given, const RegionSeen& region,
                                              const Sites& sites, const Limits& limits) const {
  using Kind = Instruction::Kind;
  std::vector<NodeId> voters = region.members.voters;
  const std::size_t alive = voters.size() - count(voters, sites, Health::dead);
  if (given.kind == Kind::add_learner) {
    given.node = alive < limits.replicas ? place_for(voters, sites) : raft::no_node;
    if (given.node == raft::no_node) return std::nullopt;
  } else if (given.kind == Kind::promote && voters.size() >= limits.replicas) {
    voters.insert(std::lower_bound(voters.begin(), voters.end(), given.node), given.node);
    const NodeId goes = goes_first(voters, region.leader, sites);
    if (goes != given.node) return Directive{given, exchange(region.members, given.node, goes)};
    // The learner itself is the best replica to drop, for example because the voter that it was
    // meant to replace is back.
    given.kind = Kind::remove;
  } else if (given.kind == Kind::remove && !region.members.is_learner(given.node)) {
    given.node = goes_first(voters, region.leader, sites);
    std::erase(voters, given.node);
    if (count(voters, sites, Health::well) < limits.replicas) return std::nullopt;
  } else if (given.kind == Kind::lead) {
    if (leader_for(voters, given.node, preferred, sites) != given.node) return std::nullopt;
  }
  return Directive{std::move(given), {}};
}

NodeId ZonePlanner::better_place(const RegionSeen& region, const Sites& sites) {
  for (const Site& site : sites) {
    std::vector<NodeId> voters = region.members.voters;
    if (!site.has_room || region.members.has(site.node)) continue;
    voters.insert(std::lower_bound(voters.begin(), voters.end(), site.node), site.node);
    Sites then = sites;
    for (Site& each : then)
      if (each.node == site.node) ++each.replicas;
    const NodeId goes = goes_first(voters, region.leader, then);
    if (goes != site.node && is_worth_moving(region.members.voters, goes, site.node, sites))
      return site.node;
  }
  return raft::no_node;
}

}  // namespace patina::cluster
