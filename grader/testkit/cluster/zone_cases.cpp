// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/zone_cases.hpp>

#include <testkit/noted_call.hpp>
#include <testkit/reach.hpp>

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

constexpr std::array zone_names{"west", "north", "south", "north-2", "east", "centre", ""};

bool has(const NodeIds& nodes, NodeId node) {
  return std::binary_search(nodes.begin(), nodes.end(), node);
}

int living_in(const std::string& zone, const NodeIds& voters, const Sites& sites) {
  int count = 0;
  for (const Site& site : sites)
    if (site.zone == zone && site.health != Health::dead && has(voters, site.node)) ++count;
  return count;
}

// The probabilities, in twelfths, that a node of this case is a voter, silent, dead or full.
struct ZoneChances {
  std::uint64_t voter, silent, dead, full;
};

Site draw_site(NodeId node, const char* zone, const ZoneChances& chances, Random& random) {
  Site site{node, zone};
  if (random.chance(chances.silent, 12)) site.health = Health::silent;
  if (random.chance(chances.dead, 12)) site.health = Health::dead;
  site.replicas = random.chance(1, 10) ? random.below(5000) : random.below(5);
  if (node.value() > UINT32_MAX && random.chance(1, 4)) site.replicas += std::size_t{1} << 32;
  site.has_room = site.health == Health::well && !random.chance(chances.full, 12);
  return site;
}

ZoneCase draw_zoned_region(Random& random, std::uint64_t size) {
  ZoneCase drawn;
  const bool is_wide = size >= 4 && random.chance(1, 4);
  const std::uint64_t count = 2 + random.below(size == 7 && random.chance(1, 8) ? 80 : 4 + size);
  const std::uint64_t zone_count = 1 + random.below(zone_names.size());
  const ZoneChances chances{3 + random.below(8), random.below(5), random.below(5), random.below(7)};
  const std::uint64_t from = random.below(count);
  const std::uint64_t to = (from + 1 + random.below(count - 1)) % count;
  const bool is_joint = random.chance(1, 2);
  NodeId node;
  for (std::uint64_t i = 0; i < count; ++i) {
    node = node + (is_wide && random.chance(1, 3) ? 1ULL << 32 : random.chance(1, 8) ? 2 : 1);
    ZoneChances own = chances;
    if (i == from || i == to) own.dead = 0;
    drawn.sites.push_back(draw_site(node, zone_names[random.below(zone_count)], own, random));
    if (i == to || (i != from && random.chance(1, 10)))
      drawn.members.learners.push_back(node);
    else if (i == from || random.chance(chances.voter, 12))
      drawn.members.voters.push_back(node);
    if (is_joint && random.chance(chances.voter, 12)) drawn.members.old_voters.push_back(node);
  }
  drawn.from = drawn.sites[from].node;
  drawn.to = drawn.sites[to].node;
  drawn.leader = drawn.members.voters[random.below(drawn.members.voters.size())];
  drawn.preferred =
      zone_names[random.below(std::min<std::size_t>(zone_count + 1, zone_names.size()))];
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

// Measures which outcomes the test covers in which states (reach.hpp). A Reach usually lists
// operations. But every case calls all functions of task 5i, so this one lists their possible
// answers.
const Reach zone_reach("5i",
                       {"outlives", "does not outlive", "a place", "no place", "a move", "no move",
                        "the leader stays", "another leader"},
                       {{"outlives", "a single voter"},
                        {"outlives", "one zone"},
                        {"another leader", "a single voter"},
                        {"another leader", "one zone"}});

Kinds zone_kinds(const ZoneCase& drawn) {
  const NodeIds& voters = drawn.members.voters;
  const auto count = [&](Health health) {
    return std::count_if(voters.begin(), voters.end(),
                         [&](NodeId node) { return site_of(drawn.sites, node).health == health; });
  };
  const auto is_in_first_zone = [&](const Site& site) { return site.zone == drawn.sites[0].zone; };
  return {{"a single voter", voters.size() == 1},
          {"an even number of voters", voters.size() % 2 == 0},
          {"over five voters", voters.size() > 5},
          {"joint", drawn.members.is_joint()},
          {"a silent voter", count(Health::silent) > 0},
          {"one dead voter", count(Health::dead) == 1},
          {"several dead voters", count(Health::dead) > 1},
          {"the leader is not well", site_of(drawn.sites, drawn.leader).health != Health::well},
          {"one zone", std::all_of(drawn.sites.begin(), drawn.sites.end(), is_in_first_zone)},
          {"wide node numbers", voters.back().value() > UINT32_MAX}};
}

}  // namespace

ZoneCase draw_zone_case(Random& random, std::uint64_t size) {
  ZoneCase drawn = draw_zoned_region(random, size);
  answer_outlives(drawn);
  answer_place(drawn);
  answer_removal(drawn);
  answer_move(drawn);
  answer_leader(drawn);
  const Kinds kinds = zone_kinds(drawn);
  zone_reach.count(drawn.outlives ? "outlives" : "does not outlive", kinds);
  zone_reach.count(drawn.place != patina::raft::no_node ? "a place" : "no place", kinds);
  zone_reach.count(drawn.is_worth_moving ? "a move" : "no move", kinds);
  zone_reach.count(drawn.next_leader == drawn.leader ? "the leader stays" : "another leader",
                   kinds);
  return drawn;
}

NodeId ZoneCase::judged_removal(NodeId answer) const {
  const bool is_dead_follower = has(members.voters, answer) && answer != leader &&
                                site_of(sites, answer).health == Health::dead;
  return is_dead_follower || members.voters.size() == 1 ? goes_first : answer;
}

std::string ZoneCase::story() const {
  NoteText text{"the nodes are"};
  for (const Site& site : sites)
    text.add(&site == sites.data() ? " " : ", ", site.node, " in ",
             site.zone.empty() ? "\"\"" : site.zone.c_str());
  return text.words;
}

}  // namespace testkit::cluster
