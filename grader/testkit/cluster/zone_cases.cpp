// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/zone_cases.hpp>

#include <testkit/noted_call.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <tuple>
#include <utility>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using patina::base::Random;
using NodeIds = std::vector<NodeId>;

constexpr std::array zone_names{"west", "north", "south", "north-2", "east", "centre"};

bool has(const NodeIds& nodes, NodeId node) {
  return std::binary_search(nodes.begin(), nodes.end(), node);
}

int living_in(const std::string& zone, const NodeIds& voters, const Sites& sites) {
  int count = 0;
  for (const Site& site : sites)
    if (site.zone == zone && site.health != Health::dead && has(voters, site.node)) ++count;
  return count;
}

ZoneCase draw_zoned_region(Random& random, std::uint64_t size) {
  ZoneCase drawn;
  const std::uint64_t count = 4 + random.below(2 + size);
  const std::uint64_t zone_count = 2 + random.below(zone_names.size() - 1);
  const std::uint64_t from = random.below(count);
  const std::uint64_t to = (from + 1 + random.below(count - 1)) % count;
  const bool is_joint = random.chance(1, 2);
  NodeId node;
  for (std::uint64_t i = 0; i < count; ++i) {
    node = node + (random.chance(1, 8) ? 2 : 1);
    Site site{node, zone_names[random.below(zone_count)]};
    if (i != to && random.chance(1, 6)) site.health = Health::silent;
    if (i != to && i != from && random.chance(1, 6)) site.health = Health::dead;
    site.replicas = random.chance(1, 10) ? random.below(5000) : 1 + random.below(4);
    site.has_room = site.health == Health::well && (i == to || !random.chance(1, 4));
    drawn.sites.push_back(site);
    if (i == to || (i != from && random.chance(1, 10))) {
      drawn.members.learners.push_back(node);
      continue;
    }
    if (i == from || random.chance(2, 3)) drawn.members.voters.push_back(node);
    if (is_joint && random.chance(2, 3)) drawn.members.old_voters.push_back(node);
  }
  drawn.from = drawn.sites[from].node;
  drawn.to = drawn.sites[to].node;
  drawn.leader = drawn.members.voters[random.below(drawn.members.voters.size())];
  drawn.preferred = zone_names[random.below(zone_count)];
  return drawn;
}

void answer_outlives(ZoneCase& drawn) {
  for (const char* const lost : zone_names) {
    const auto is_left = [&](NodeId node) {
      const Site& site = site_of(drawn.sites, node);
      return site.zone != lost && site.health != Health::dead;
    };
    drawn.outlives = drawn.outlives && drawn.members.agrees(is_left);
  }
}

void answer_place(ZoneCase& drawn) {
  const NodeIds& voters = drawn.members.voters;
  std::pair<int, std::size_t> best;
  for (const Site& site : drawn.sites) {
    if (!site.has_room || has(voters, site.node)) continue;
    const std::pair rank(living_in(site.zone, voters, drawn.sites), site.replicas);
    if (drawn.place != patina::raft::no_node && rank >= best) continue;
    best = rank;
    drawn.place = site.node;
  }
}

void answer_removal(ZoneCase& drawn) {
  std::tuple<bool, int, std::size_t> best;
  for (const NodeId node : drawn.members.voters) {
    const Site& site = site_of(drawn.sites, node);
    const bool is_dead = site.health == Health::dead;
    if (node != drawn.leader && is_dead && std::get<bool>(best)) continue;
    drawn.removable.push_back(node);
    const std::tuple rank(is_dead, living_in(site.zone, drawn.members.voters, drawn.sites),
                          site.replicas);
    if (node == drawn.leader || rank <= best) continue;
    best = rank;
    drawn.goes_first = node;
  }
}

void answer_move(ZoneCase& drawn) {
  drawn.exchanged = {drawn.members.voters, {}, drawn.members.learners};
  NodeIds& moved = drawn.exchanged.voters;
  std::replace(moved.begin(), moved.end(), drawn.from, drawn.to);
  std::sort(moved.begin(), moved.end());
  std::erase(drawn.exchanged.learners, drawn.to);
  const Site &source = site_of(drawn.sites, drawn.from), &target = site_of(drawn.sites, drawn.to);
  const int before = living_in(source.zone, drawn.members.voters, drawn.sites);
  const int after = living_in(target.zone, moved, drawn.sites);
  drawn.is_worth_moving =
      after < before || (after == before && target.replicas + 2 <= source.replicas);
}

void answer_leader(ZoneCase& drawn) {
  drawn.next_leader = drawn.leader;
  for (const NodeId node : drawn.members.voters) {
    if (site_of(drawn.sites, drawn.next_leader).zone == drawn.preferred) return;
    const Site& site = site_of(drawn.sites, node);
    if (site.zone == drawn.preferred && site.health == Health::well) drawn.next_leader = node;
  }
}

}  // namespace

ZoneCase draw_zone_case(Random& random, std::uint64_t size) {
  ZoneCase drawn;
  while (drawn.members.voters.size() < 2) drawn = draw_zoned_region(random, size);
  answer_outlives(drawn);
  answer_place(drawn);
  answer_removal(drawn);
  answer_move(drawn);
  answer_leader(drawn);
  return drawn;
}

std::string ZoneCase::story() const {
  NoteText text{"the nodes are"};
  for (const Site& site : sites)
    text.add(&site == sites.data() ? " " : ", ", site.node, " in ", site.zone.c_str());
  return text.words;
}

}  // namespace testkit::cluster
