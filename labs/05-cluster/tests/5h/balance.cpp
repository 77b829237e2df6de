// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: many regions on many nodes, and how they come to rest.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scene.hpp>
#include <testkit/rule.hpp>

#include <string>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;

TEST_CASE("5h.08 A node copies two regions at a time, and not all that a dead one had", "[5h.08]") {
  Scene scene(4);
  for (int i = 0; i < 5; ++i) scene.region(1 + i % 2, {1, 2, 3});
  step("node 3 had replicas of five regions, and only node 4 can take them");
  scene.silence(3, 400s);
  scene.expect("region 1: learner on 4; region 2: learner on 4");
  step("both are under way");
  scene.carry_out();
  scene.picture.regions[0].caught_up = scene.picture.regions[1].caught_up = {};
  scene.expect("nothing");
}

TEST_CASE("5h.09 A region loses no replica before another one has taken its place", "[5h.09]") {
  Scene scene(4);
  RegionSeen& region = scene.region(1, {1, 2, 3});
  step("nodes 3 and 4 are dead: there is no room for a third replica");
  scene.silence(3, 400s);
  scene.silence(4, 400s);
  scene.expect("nothing");
  step("the region has four voters, and the one on node 4 is only silent");
  region.members = {nodes_of({1, 2, 3, 4}), {}, {}};
  scene.silence(4, 100s);
  scene.expect("nothing");
  step("node 4 is back");
  scene.silence(4, 0s);
  scene.expect("region 1: remove 3");
}

TEST_CASE("5h.10 A region that is too large or too hot is split, but not while its replicas change",
          "[5h.10]") {
  Scene scene(4);
  scene.limits.arrivals_max = 0;  // so no replica moves
  RegionSeen& region = scene.region(1, {1, 2, 3});
  region.asked = {"1a", "1b", "1c", "1d"};
  step("the region has 5000 requests in a second, as it may");
  region.requests = 5000;
  scene.expect("nothing");
  region.requests = 5001;
  scene.expect("region 1: split at 1c");
  step("it has outgrown its size: a split in the middle of its rows comes first");
  region.middle = "1m";
  scene.expect("region 1: split at 1m");
  step("a learner copies it");
  region.members.learners = nodes_of({4});
  scene.expect("nothing");
}

TEST_CASE(
    "5h.11 A node that leads more regions than others hands some over, until they differ by one",
    "[5h.11]") {
  Scene scene(3);
  for (int i = 0; i < 4; ++i) scene.region(1, {1, 2, 3});
  step("node 1 leads all four regions");
  scene.expect("region 1: lead from 2; region 2: lead from 3");
  scene.carry_out();
  step("2, 1 and 1: no change would make it better");
  scene.expect("nothing");
  step("a silent node gets no region to lead");
  scene.picture.regions[0].leader = NodeId{1};
  scene.silence(2, 10s);
  scene.expect("region 1: lead from 3");
}

TEST_CASE("5h.12 A replica moves only to a node that has at least two fewer, and one at a time",
          "[5h.12]") {
  Scene scene(4);
  for (std::uint64_t i = 0; i < 3; ++i) scene.region(1 + i, {1, 2, 3});
  step("nodes 1 to 3 have three replicas each, and node 4 has none");
  scene.expect("region 1: learner on 4");
  step("it can wait while a node is silent");
  scene.silence(2, 10s);
  scene.expect("nothing");
  scene.silence(2, 0s);
  step("while it copies, no other one moves");
  scene.carry_out();
  scene.expect("nothing");
  testkit::step_about("placement.choice",
                      "it votes, so another replica goes; the one that leads stays");
  scene.carry_out();
  scene.carry_out();
  scene.expect("region 1: remove 2");
  step("at the end, the nodes have 3, 2, 2 and 2 replicas, and nothing moves any more");
  CHECK(scene.rest(20));
  CHECK(scene.replicas_on(NodeId{4}) == 2);
  scene.expect("nothing");
}

TEST_CASE("5h.13 Every cluster comes to rest, with three living replicas of each region",
          "[5h.13]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "clusters");
  for (int i = 0; i < 100; ++i) {
    Scene scene = testkit::cluster::draw_scene(random);
    const std::size_t regions = scene.picture.regions.size();
    scene.rest(300);
    scene.wake();
    const bool is_at_rest = scene.rest(300);
    std::size_t whole = 0;
    for (const RegionSeen& region : scene.picture.regions) {
      std::size_t alive = 0;
      for (const NodeId node : region.members.voters)
        if (health_of(scene.picture.nodes[node.value() - 1], scene.limits) != Health::dead) ++alive;
      if (alive == 3 && region.members.voters.size() + region.members.learners.size() == 3) ++whole;
    }
    if (is_at_rest && whole == regions) continue;
    step("cluster " + std::to_string(i) + " of " + std::to_string(regions) + " regions");
    CHECK(is_at_rest);
    testkit::step_about("placement.replicas",
                        "count the regions that have three living voters, and no other replica");
    CHECK(whole == regions);
    return;
  }
  testkit::check(true, "all of them come to rest");
}
