// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/zoned_scene.hpp>

#include <testkit/cluster/scene_words.hpp>

namespace testkit::cluster {

ZonePlanner planner_for(const std::vector<std::string>& zones, std::string preferred) {
  ZonePlanner planner{{}, std::move(preferred)};
  for (const auto& site : sites_in(zones)) planner.zone_of[site.node] = site.zone;
  return planner;
}

ZonedScene::ZonedScene(const std::vector<std::string>& zones, std::string preferred)
    : Scene(zones.size()), planner(planner_for(zones, std::move(preferred))) {}

std::vector<Directive> ZonedScene::directives() const {
  note_picture(picture);
  note_state("sites", [zones = planner.zone_of] {
    NoteText text{"The zones"};
    for (const auto& [node, zone] : zones) text.add("; ", node, " ", zone.c_str());
    return text.words;
  });
  std::vector<Directive> given = planner(picture, limits);
  std::sort(given.begin(), given.end(), [](const Directive& left, const Directive& right) {
    return left.given.group < right.given.group;
  });
  return given;
}

std::string ZonedScene::said() const {
  std::string text;
  for (const Directive& each : directives())
    text += (text.empty() ? "" : "; ") + text_of_directive(each);
  return text.empty() ? "nothing" : text;
}

std::size_t ZonedScene::carry_out() {
  const std::vector<Directive> given = directives();
  std::size_t changes = given.size();
  for (RegionSeen& region : picture.regions) {
    if (region.caught_up != region.members.learners) ++changes;
    region.caught_up = region.members.learners;
    for (const Directive& each : given) {
      if (each.given.group != region.region.group) continue;
      const auto next = members_after(each.given, region.region.epoch, region.members);
      if (!next) continue;
      if (keeps_notes()) note_event("the cluster carries out " + text_of_directive(each));
      region.members = each.members.value_or(*next);
      if (each.given.kind == Instruction::Kind::lead) region.leader = each.given.node;
    }
  }
  return changes;
}

bool ZonedScene::rest(int times_max) {
  for (int i = 0; i < times_max; ++i)
    if (carry_out() == 0) return true;
  return false;
}

std::size_t ZonedScene::outlive() const {
  const Sites sites = planner.sites(picture, limits);
  return static_cast<std::size_t>(
      std::count_if(picture.regions.begin(), picture.regions.end(),
                    [&](const RegionSeen& each) { return outlives(each.members, sites); }));
}

std::string ZonedScene::text_of_directive(const Directive& each) {
  if (!each.members) return text_of(each.given);
  std::string text = "region " + to_string(each.given.group) + ": " + to_string(each.given.node);
  for (const NodeId node : each.given.members.voters)
    if (!each.members->has(node)) text += " for " + to_string(node);
  return text;
}

ZonedScene draw_zoned_scene(patina::base::Random& random) {
  const char* const names[] = {"north", "south", "west", "east"};
  const std::uint64_t nodes = random.between(6, 9), zones = random.between(3, 4);
  std::vector<std::string> zone_of;
  for (std::uint64_t i = 0; i < nodes; ++i) zone_of.emplace_back(names[i % zones]);
  std::sort(zone_of.begin(), zone_of.end());
  ZonedScene scene(zone_of, random.chance(1, 2) ? "south" : "");
  for (std::uint64_t i = random.between(1, 12); i > 0; --i) {
    std::vector<std::uint64_t> voters;
    while (voters.size() < 3) {
      const std::uint64_t node = 1 + random.below(random.chance(1, 2) ? 3 : nodes);
      if (std::count(voters.begin(), voters.end(), node) == 0) voters.push_back(node);
    }
    const std::uint64_t leader = voters.front();
    std::sort(voters.begin(), voters.end());
    scene.region(leader, voters);
  }
  return scene;
}

}  // namespace testkit::cluster
