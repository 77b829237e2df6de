// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i: the small decisions, one region at a time. Nodes 1 and 2 are in the north, 3 and 4 in the
// south, 5 and 6 in the west.
#include <patina/cluster/zones.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_zones.hpp>
#include <testkit/cluster/zone_cases.hpp>
#include <testkit/cluster/zoned_scene.hpp>

#include <string>
#include <vector>

using namespace patina::cluster;
using testkit::step;
using testkit::cluster::check_answers;
using testkit::cluster::draw_zone_case;
using testkit::cluster::Members;
using testkit::cluster::nodes_of;
using testkit::cluster::text_of;
using testkit::cluster::ZoneCase;

namespace {

using testkit::noted_zones::exchange;
using testkit::noted_zones::goes_first;
using testkit::noted_zones::is_worth_moving;
using testkit::noted_zones::leader_for;
using testkit::noted_zones::outlives;
using testkit::noted_zones::place_for;

Sites six() {
  return testkit::cluster::sites_in({"north", "north", "south", "south", "west", "west"});
}

bool survives(const std::vector<std::uint64_t>& voters, const Sites& sites) {
  return outlives({nodes_of(voters), {}, {}}, sites);
}

std::uint64_t place(const std::vector<std::uint64_t>& voters, const Sites& sites) {
  return place_for(nodes_of(voters), sites).value();
}

std::uint64_t goes(const std::vector<std::uint64_t>& voters, std::uint64_t leader,
                   const Sites& sites) {
  return goes_first(nodes_of(voters), NodeId{leader}, sites).value();
}

bool is_worth(const std::vector<std::uint64_t>& voters, std::uint64_t from, std::uint64_t to,
              const Sites& sites) {
  return is_worth_moving(nodes_of(voters), NodeId{from}, NodeId{to}, sites);
}

TEST_CASE("5i.01 A region outlives the loss of any zone if no zone has half of its replicas",
          "[5i.01]") {
  step("nodes 1 and 2 are in the north, 3 and 4 in the south, 5 and 6 in the west");
  Sites sites = six();
  CHECK(survives({1, 3, 5}, sites));
  CHECK_FALSE(survives({1, 2, 3}, sites));
  CHECK(survives({1, 2, 3, 4, 5}, sites));
  step("two of four: the other two are no majority");
  CHECK_FALSE(survives({1, 3, 5, 6}, sites));
  step("node 5 is dead");
  sites[4].health = Health::dead;
  CHECK_FALSE(survives({1, 3, 5}, sites));
}

TEST_CASE("5i.02 A region whose members change outlives a zone only if both majorities do",
          "[5i.02]") {
  const Sites sites = six();
  step("the voter on node 2 takes the place of the one on node 1, which is in the same zone");
  CHECK(outlives({nodes_of({2, 3, 5}), nodes_of({1, 3, 5}), {}}, sites));
  step("it takes the place of the one on node 5");
  CHECK_FALSE(outlives({nodes_of({1, 2, 3}), nodes_of({1, 3, 5}), {}}, sites));
  CHECK_FALSE(outlives({nodes_of({1, 3, 5}), nodes_of({1, 2, 3}), {}}, sites));
}

TEST_CASE("5i.03 A new replica comes to the zone with fewest replicas of its region", "[5i.03]") {
  Sites sites = six();
  step("nodes 5 and 6 have more replicas than all others");
  sites[4].replicas = 8;
  sites[5].replicas = 7;
  CHECK(place({1, 3}, sites) == 6);
  CHECK(place({1, 5}, sites) == 3);
  step("a region of five: each zone has one replica, and node 4 has fewest of all");
  sites[1].replicas = 2;
  sites[3].replicas = 1;
  CHECK(place({1, 3, 5}, sites) == 4);
}

TEST_CASE("5i.04 A new replica comes to a zone that has one if there is no room elsewhere",
          "[5i.04]") {
  Sites sites = six();
  step("the west is lost: without a third replica, the region would stop with the next node");
  sites[4].health = sites[5].health = Health::dead;
  sites[4].has_room = sites[5].has_room = false;
  CHECK(place({1, 3, 5}, sites) == 2);
  step("node 2 copies other regions");
  sites[1].has_room = false;
  CHECK(place({1, 3, 5}, sites) == 4);
  sites[3].has_room = false;
  CHECK(place({1, 3, 5}, sites) == 0);
}

TEST_CASE("5i.05 A dead replica is replaced in its own zone", "[5i.05]") {
  Sites sites = six();
  step("node 5 is dead, and node 6 has more replicas than nodes 2 and 4");
  sites[4].health = Health::dead;
  sites[4].has_room = false;
  sites[5].replicas = 9;
  CHECK(place({1, 3, 5}, sites) == 6);
}

TEST_CASE("5i.06 A dead replica goes first, and then one of the zone that has most of them",
          "[5i.06]") {
  Sites sites = six();
  step("two replicas are in the north, and node 3 has more replicas than any other node");
  sites[0].replicas = 2;
  sites[1].replicas = 1;
  sites[2].replicas = 9;
  CHECK(goes({1, 2, 3, 5}, 3, sites) == 1);
  step("node 1 leads");
  CHECK(goes({1, 2, 3, 5}, 1, sites) == 2);
  step("node 5 is dead");
  sites[4].health = Health::dead;
  CHECK(goes({1, 2, 3, 5}, 1, sites) == 5);
}

TEST_CASE("5i.07 A learner takes the place of a voter in one change", "[5i.07]") {
  step("the region has the voters 1, 3 and 5, and the learners 4 and 6");
  const Members members = {nodes_of({1, 3, 5}), {}, nodes_of({4, 6})};
  CHECK(text_of(exchange(members, NodeId{4}, NodeId{3})) == "voters 1 4 5, learners 6");
  CHECK(text_of(exchange(members, NodeId{4}, NodeId{1})) == "voters 3 4 5, learners 6");
  CHECK(text_of(exchange(members, NodeId{6}, NodeId{1})) == "voters 3 5 6, learners 4");
  check_answers(1000, draw_zone_case, &ZoneCase::exchanged, [](const ZoneCase& drawn) {
    return exchange({drawn.members.voters, {}, drawn.members.learners}, drawn.to, drawn.from);
  });
}

TEST_CASE("5i.08 A replica moves to another zone only if its region gets less crowded", "[5i.08]") {
  Sites sites = six();
  step("nodes 1 to 3 have ten replicas each, and the others none");
  for (std::size_t i = 0; i < 3; ++i) sites[i].replicas = 10;
  CHECK_FALSE(is_worth({1, 3, 5}, 1, 4, sites));
  CHECK(is_worth({1, 2, 3}, 2, 6, sites));
  step("now nodes 5 and 6 have most, but a region with two replicas in a zone is in danger");
  sites[4].replicas = sites[5].replicas = 20;
  CHECK(is_worth({1, 2, 3}, 2, 6, sites));
}

TEST_CASE("5i.09 A replica moves inside its zone only to a node that has at least two fewer",
          "[5i.09]") {
  step("node 1 has five replicas; node 2 in the same zone has four, and then three");
  Sites sites = six();
  sites[0].replicas = 5;
  sites[1].replicas = 4;
  CHECK_FALSE(is_worth({1, 3, 5}, 1, 2, sites));
  sites[1].replicas = 3;
  CHECK(is_worth({1, 3, 5}, 1, 2, sites));
}

TEST_CASE("5i.10 A voter in the preferred zone leads, if one there is well", "[5i.10]") {
  step("node 1 in the north leads, and the south has voters on nodes 3 and 4");
  Sites sites = six();
  const std::vector<NodeId> voters = nodes_of({1, 3, 4, 5, 6});
  const auto leader = [&](std::uint64_t now, const std::string& preferred) {
    return leader_for(voters, NodeId{now}, preferred, sites).value();
  };
  CHECK(leader(1, "south") == 3);
  step("node 4 leads, which is as good as node 3");
  CHECK(leader(4, "south") == 4);
  step("no zone is preferred");
  CHECK(leader(5, "") == 5);
  step("node 3 has been silent for a while, and then node 4, too");
  sites[2].health = Health::silent;
  CHECK(leader(1, "south") == 4);
  sites[3].health = Health::silent;
  CHECK(leader(1, "south") == 1);
}

}  // namespace
