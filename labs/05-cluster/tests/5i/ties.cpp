// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i: silent and dead nodes, zones of any size, and ties. Nodes 1 to 3 are in the west, 4 to 6 in
// the south, 7 to 9 in the north.
#include <patina/cluster/zones.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_zones.hpp>
#include <testkit/cluster/zone_cases.hpp>
#include <testkit/cluster/zoned_scene.hpp>

#include <cstdint>
#include <vector>

using namespace patina::cluster;
namespace noted = testkit::noted_zones;
using testkit::step;
using testkit::cluster::check_answers;
using testkit::cluster::draw_zone_case;
using testkit::cluster::nodes_of;
using testkit::cluster::sites_in;
using testkit::cluster::ZoneCase;

namespace {

using testkit::noted_zones::leader_for;
using testkit::noted_zones::outlives;

struct Nine {
  using Nodes = std::vector<std::uint64_t>;

  Site& node(std::uint64_t number) { return sites.at(number - 1); }
  void set(std::uint64_t number, Health health) {
    node(number).health = health;
    node(number).has_room = health == Health::well;
  }

  [[nodiscard]] std::uint64_t place_for(const Nodes& voters) const {
    return noted::place_for(nodes_of(voters), sites).value();
  }
  [[nodiscard]] std::uint64_t goes_first(const Nodes& voters, std::uint64_t leader) const {
    return noted::goes_first(nodes_of(voters), NodeId{leader}, sites).value();
  }
  [[nodiscard]] bool is_worth_moving(const Nodes& voters, std::uint64_t from,
                                     std::uint64_t to) const {
    return noted::is_worth_moving(nodes_of(voters), NodeId{from}, NodeId{to}, sites);
  }
  [[nodiscard]] std::uint64_t leader_in_south(const Nodes& voters, std::uint64_t leader) const {
    return leader_for(nodes_of(voters), NodeId{leader}, "south", sites).value();
  }

  Sites sites =
      sites_in({"west", "west", "west", "south", "south", "south", "north", "north", "north"});
};

TEST_CASE("5i.16 A majority is one of all voters: silent ones help, dead ones and learners do not",
          "[5i.16]") {
  Sites sites = sites_in({"a", "b", "c", "d", "e"});
  step("node 3 of three voters is only silent");
  sites[2].health = Health::silent;
  CHECK(outlives({nodes_of({1, 2, 3}), {}, {}}, sites));
  step("two voters and a learner are in three zones");
  CHECK_FALSE(outlives({nodes_of({1, 2}), {}, nodes_of({4})}, sites));
  step("two of five voters are dead: without one more zone, two of five are left");
  sites[3].health = sites[4].health = Health::dead;
  CHECK_FALSE(outlives({nodes_of({1, 2, 3, 4, 5}), {}, {}}, sites));
}

TEST_CASE("5i.17 place_for counts silent replicas, and takes the lowest of equal nodes",
          "[5i.17]") {
  Nine nine;
  step("the region has no replica yet");
  CHECK(nine.place_for({}) == 1);
  step("the west has a replica, and all nodes of the south and the north are equal");
  CHECK(nine.place_for({1}) == 4);
  step("the west and the south have two replicas each, and the north has one");
  CHECK(nine.place_for({1, 2, 4, 5, 7}) == 8);
  step("the replica in the west is silent, which is not dead: only the north has none");
  nine.set(1, Health::silent);
  CHECK(nine.place_for({1, 4}) == 7);
  check_answers(4000, draw_zone_case, &ZoneCase::place, [](const ZoneCase& drawn) {
    return testkit::noted_zones::place_for(drawn.members.voters, drawn.sites);
  });
}

TEST_CASE(
    "5i.18 goes_first takes the zone with most replicas, then the fullest node, then the lowest",
    "[5i.18]") {
  Nine nine;
  step("the west has two replicas and the south three, whose nodes are equal");
  CHECK(nine.goes_first({1, 2, 4, 5, 6, 7}, 7) == 4);
  step("node 5 has more replicas than nodes 4 and 6");
  nine.node(5).replicas = 3;
  CHECK(nine.goes_first({1, 2, 4, 5, 6, 7}, 7) == 5);
}

TEST_CASE("5i.19 goes_first takes a silent voter for a living one, and never a dead leader",
          "[5i.19]") {
  Nine nine;
  step("the west has two replicas, and the only one in the north is silent");
  nine.set(7, Health::silent);
  CHECK(nine.goes_first({1, 2, 4, 7}, 4) == 1);
  step("node 4, the leader, is dead");
  nine.set(4, Health::dead);
  CHECK(nine.goes_first({1, 2, 4, 7}, 4) == 1);
  step("the leader is the only voter: any answer will do");
  static_cast<void>(nine.goes_first({1}, 1));
  check_answers(4000, draw_zone_case, &ZoneCase::goes_first, [](const ZoneCase& drawn) {
    return drawn.judged_removal(noted::goes_first(drawn.members.voters, drawn.leader, drawn.sites));
  });
}

TEST_CASE("5i.20 A move that leaves the zones as crowded as before needs a difference of two",
          "[5i.20]") {
  Nine nine;
  nine.node(1).replicas = 5;
  step("from the west, which has two replicas, to the south, which will have two");
  nine.node(5).replicas = 3;
  CHECK(nine.is_worth_moving({1, 2, 4}, 1, 5));
  nine.node(5).replicas = 4;
  CHECK_FALSE(nine.is_worth_moving({1, 2, 4}, 1, 5));
  step("node 5 has more replicas than node 1");
  nine.node(5).replicas = 9;
  CHECK_FALSE(nine.is_worth_moving({1, 2, 4}, 1, 5));
  step("inside of the west, which has two replicas before and after");
  CHECK(nine.is_worth_moving({1, 2, 4}, 1, 3));
}

TEST_CASE("5i.21 is_worth_moving compares the numbers of living replicas in both zones",
          "[5i.21]") {
  Nine nine;
  step("from the west, which has three replicas, to the south, which will have two");
  CHECK(nine.is_worth_moving({1, 2, 3, 4, 7}, 1, 5));
  step("from the west, which has two, to the south, whose only replica is dead");
  nine.set(4, Health::dead);
  CHECK(nine.is_worth_moving({1, 2, 4}, 1, 5));
  step("from the south, which has a dead replica and a living one, to the north, which has none");
  CHECK_FALSE(nine.is_worth_moving({1, 4, 5}, 5, 7));
  step("from or to node 4, which is dead: either answer will do");
  static_cast<void>(nine.is_worth_moving({1, 2, 4}, 4, 7));
  static_cast<void>(nine.is_worth_moving({1, 2, 7}, 1, 4));
  check_answers(4000, draw_zone_case, &ZoneCase::is_worth_moving, [](const ZoneCase& drawn) {
    return testkit::noted_zones::is_worth_moving(drawn.members.voters, drawn.from, drawn.to,
                                                 drawn.sites);
  });
}

TEST_CASE("5i.22 leader_for takes the first well voter, and keeps any leader in the preferred zone",
          "[5i.22]") {
  Nine nine;
  step("the south is preferred; node 4 has no replica, and node 5 has more replicas than node 6");
  nine.node(5).replicas = 9;
  CHECK(nine.leader_in_south({1, 5, 6}, 1) == 5);
  step("node 5 is dead");
  nine.set(5, Health::dead);
  CHECK(nine.leader_in_south({1, 5, 6}, 1) == 6);
  step("the region has no voter in the south, and node 7 leads");
  CHECK(nine.leader_in_south({1, 2, 7}, 7) == 7);
  step("node 6 leads, and is silent");
  nine.set(6, Health::silent);
  CHECK(nine.leader_in_south({1, 4, 6}, 6) == 6);
  check_answers(4000, draw_zone_case, &ZoneCase::next_leader, [](const ZoneCase& drawn) {
    return leader_for(drawn.members.voters, drawn.leader, drawn.preferred, drawn.sites);
  });
}

}  // namespace
