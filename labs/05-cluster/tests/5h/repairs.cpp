// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: tests rules 1 to 3 of placement.hpp, which add, promote and remove a region's replicas. The
// tests take these rules one sentence at a time.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scene.hpp>

#include <chrono>
#include <string>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;

TEST_CASE("5h.20 A region is left alone while it is joint, or its leader is unknown or not well",
          "[5h.20]") {
  Scene scene(4);
  RegionSeen& region = scene.region(1, {1, 2, 3}, {4});
  region.caught_up = nodes_of({4});
  step("a learner has caught up, but the leader's node is silent");
  scene.silence(1, 10s);
  scene.expect("nothing");
  step("the leader's node is dead");
  scene.silence(1, 400s);
  scene.expect("nothing");
  step("all nodes are well, but nobody knows the leader");
  scene.silence(1, 0s);
  region.leader = patina::raft::no_node;
  scene.expect("nothing");
  step("node 1 leads, but the region is joint: it has old voters");
  region.leader = NodeId{1};
  region.members.old_voters = nodes_of({1, 2});
  scene.expect("nothing");
  step("the joint region has no learner, and is too large");
  region.members.learners.clear();
  region.middle = "1m";
  scene.expect("nothing");
}

TEST_CASE("5h.21 Rule 1 removes a dead learner, and promotes one that is well and has caught up",
          "[5h.21]") {
  Scene scene(5);
  RegionSeen& region = scene.region(1, {1, 2, 3}, {4, 5});
  step("of the learners on nodes 4 and 5, only the second has caught up");
  region.caught_up = nodes_of({5});
  scene.expect("region 1: promote 5");
  step("node 5 is silent: its learner is neither promoted nor removed");
  scene.silence(5, 10s);
  scene.expect("nothing");
  step("node 5 is dead");
  scene.silence(5, 400s);
  scene.expect("region 1: remove 5");
  step("the region has a voter too many, but while it has a learner only rule 1 applies");
  scene.silence(5, 0s);
  region.members = {nodes_of({1, 2, 3, 4}), {}, nodes_of({5})};
  region.caught_up.clear();
  scene.expect("nothing");
}

TEST_CASE("5h.22 Rule 2 adds a learner if fewer than limits.replicas voters are not dead",
          "[5h.22]") {
  Scene scene(6);
  RegionSeen& region = scene.region(1, {1, 2});
  step("no node is dead, but the region has only two voters");
  scene.expect("region 1: learner on 3");
  step("the region has three voters, and the limits ask for five");
  region.members.voters = nodes_of({1, 2, 3});
  scene.limits.replicas = 5;
  scene.expect("region 1: learner on 4");
  step("the limits ask for three, and two of four voters are dead: rule 2 comes before rule 3");
  scene.limits.replicas = 3;
  region.members.voters = nodes_of({1, 2, 3, 4});
  scene.silence(3, 400s);
  scene.silence(4, 400s);
  scene.expect("region 1: learner on 5");
}

TEST_CASE("5h.23 Rule 3 removes a dead voter, otherwise the fullest, and never the leader",
          "[5h.23]") {
  Scene scene(6);
  scene.region(1, {1, 2, 3, 4});
  step("the region has four voters, whose nodes are equal: the lowest goes, but not leader 1");
  scene.expect("region 1: remove 2");
  step("node 3 also has a replica of a region without a known leader");
  scene.region(0, {3, 5, 6});
  scene.expect("region 1: remove 3");
  step("node 4 is dead");
  scene.silence(4, 400s);
  scene.expect("region 1: remove 4");
  step("node 2 is silent too, so no voter may go; the region is too large, but rule 4 must wait");
  scene.silence(2, 10s);
  scene.picture.regions[0].middle = "1m";
  scene.expect("nothing");
}

TEST_CASE("5h.24 A learner that is added or a voter that is removed counts for the next region",
          "[5h.24]") {
  Scene adding(4);
  step("two regions lack a replica, and nodes 3 and 4 are empty");
  adding.region(1, {1, 2});
  adding.region(2, {1, 2});
  adding.expect("region 1: learner on 3; region 2: learner on 4");
  Scene removing(4);
  step("two regions have voters on all four nodes: after the first removal, node 2 has fewer");
  removing.region(1, {1, 2, 3, 4});
  removing.region(1, {1, 2, 3, 4});
  removing.expect("region 1: remove 2; region 2: remove 3");
}

TEST_CASE("5h.25 A learner counts as a replica of its node, and against limits.arrivals_max",
          "[5h.25]") {
  Scene scene(5);
  scene.region(1, {1, 2});
  scene.region(2, {1, 2, 5}, {3});
  step("region 1 lacks a replica; node 3 has a learner, node 4 nothing, and node 5 a voter");
  scene.expect("region 1: learner on 4");
  step("node 4 is dead, and a node may have only one learner");
  scene.silence(4, 400s);
  scene.limits.arrivals_max = 1;
  scene.expect("region 1: learner on 5");
}

TEST_CASE("5h.26 An instruction names the epoch and the members of its region", "[5h.26]") {
  Scene scene(3);
  scene.region(1, {1, 2}).region.epoch = Epoch{7};
  step("a region in epoch 7 lacks a replica");
  const auto given = scene.instructions();
  REQUIRE(given.size() == 1);
  CHECK(given[0].epoch.value() == 7);
  CHECK(testkit::cluster::text_of(given[0].members) == "voters 1 2");
}
