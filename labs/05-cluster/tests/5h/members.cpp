// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: regions with a single voter, and regions in a joint configuration.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scene.hpp>

using namespace patina::cluster;
using testkit::step;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;

TEST_CASE("5h.33 A region with a single voter grows by one learner at a time", "[5h.33]") {
  Scene scene(3);
  RegionSeen& region = scene.region(1, {1});
  step("node 1 is the only voter, and so a majority by itself");
  scene.expect("region 1: learner on 2");
  step("the learner is still copying");
  region.members.learners = nodes_of({2});
  scene.expect("nothing");
  step("it has caught up");
  region.caught_up = nodes_of({2});
  scene.expect("region 1: promote 2");
}

TEST_CASE("5h.34 The replicas of a joint region count for their nodes, once each", "[5h.34]") {
  Scene scene(7);
  scene.region(1, {1, 2});
  step("region 1 lacks a replica; region 2 is joint, with voters on 3, 4 and 5");
  scene.region(3, {3, 4, 5}).members.old_voters = nodes_of({3, 4});
  scene.expect("region 1: learner on 6");
  step("region 3 is on 2, 6 and 7, so nodes 3 to 7 have one replica each");
  scene.region(6, {2, 6, 7});
  scene.expect("region 1: learner on 3");
}
