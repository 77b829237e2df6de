// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/advisor.hpp>

namespace patina::cluster {

namespace {

// Returns a directive that transfers the leadership to the voter that was heard from most recently.
// Returns nothing if all voters are silent or leaving.
std::optional<Directive> pass_lead(const RegionSeen& region, const Picture& picture,
                                   const Limits& limits) {
  NodeSeen best{raft::no_node, limits.silent_after};
  for (const NodeSeen& node : picture.nodes)
    if (region.members.is_voter(node.id) && node.silent < best.silent) best = node;
  if (best.id == raft::no_node) return std::nullopt;
  const Region& led = region.region;
  return Directive{{Instruction::Kind::lead, led.group, led.epoch, region.members, best.id, {}},
                   {}};
}

}  // namespace

void Advisor::look(Time now, raft::Term term) {
  if (term != term_ || now - looked_at_ > pause_max) {
    regions_.clear();
    advice_.clear();
    listens_since_ = now;
    next_plan_at_ = now + first_wait;
    term_ = term;
  }
  looked_at_ = now;
}

void Advisor::take(RegionSeen seen) {
  const GroupId group = seen.region.group;
  regions_.insert_or_assign(group, std::move(seen));
}

bool Advisor::must_plan(Time now) {
  if (now < next_plan_at_) return false;
  next_plan_at_ = now + std::chrono::seconds(1);
  return true;
}

Picture Advisor::picture(const NodeConfig& config, const std::map<NodeId, Time>& heard, Time now,
                         const std::vector<NodeId>& leaving) const {
  Picture picture;
  for (const NodeId node : config.nodes) {
    const auto last = heard.find(node);
    const Time since =
        last == heard.end() ? listens_since_ : std::max(last->second, listens_since_);
    const auto silent = std::chrono::duration_cast<std::chrono::milliseconds>(now - since);
    picture.nodes.push_back({node, node == config.id ? std::chrono::milliseconds(0) : silent});
  }
  for (const auto& [group, seen] : regions_) picture.regions.push_back(seen);
  // A leaving node counts as dead, so that it gets no new replicas and its replicas are replaced.
  for (const NodeId node : leaving) {
    const auto is_before = [](const NodeSeen& seen, NodeId id) { return seen.id < id; };
    auto place = std::lower_bound(picture.nodes.begin(), picture.nodes.end(), node, is_before);
    if (place == picture.nodes.end() || place->id != node)
      place = picture.nodes.insert(place, {node});
    place->silent = 2 * config.limits.dead_after;
  }
  return picture;
}

void Advisor::plan(const NodeConfig& config, const std::map<NodeId, Time>& heard, Time now,
                   const std::vector<NodeId>& leaving, const Zoning& zones) {
  const Picture seen = picture(config, heard, now, leaving);
  const Planner& planner = config.planner;
  advice_.clear();
  for (Directive& each : planner.places_by(zones)
                             ? planner.plan_in_zones(seen, config.limits, zones)
                             : planner.plan(seen, config.limits)) {
    const GroupId group = each.given.group;
    advice_.insert_or_assign(group, std::move(each));
  }
  // A planner skips regions whose leader counts as dead, as a leaving node does. So this loop moves
  // the leadership of those regions to another node.
  for (const RegionSeen& region : seen.regions)
    if (std::ranges::count(leaving, region.leader) > 0)
      if (auto directive = pass_lead(region, seen, config.limits))
        advice_.insert_or_assign(region.region.group, std::move(*directive));
}

std::optional<Directive> Advisor::advice(GroupId group) {
  auto found = advice_.extract(group);
  if (!found) return std::nullopt;
  return std::move(found.mapped());
}

}  // namespace patina::cluster
