// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: tests rules 4 to 6 of placement.hpp (splits, leader transfers and replica moves), and the
// priority among all rules. A region with leader 0 has no known leader, so no rule applies to it.
// The tests use such regions only to raise the number of replicas on a node.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/placement_cases.hpp>
#include <testkit/cluster/placement_referee.hpp>
#include <testkit/cluster/scene.hpp>
#include <testkit/cluster/scene_words.hpp>
#include <testkit/rule.hpp>

#include <chrono>
#include <cstdint>
#include <string>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;

namespace {

void check_random_pictures() {
  step("try random pictures");
  const auto drawn = testkit::cluster::find_misjudged_picture(
      7000, [](const Picture& picture, const Limits& limits) {
        return instructions_for(picture, limits);
      });
  if (!drawn) return;
  const auto& [picture, limits] = *drawn;
  step(story_of(*drawn));
  testkit::cluster::note_picture(picture);
  const auto fault =
      testkit::cluster::placement_fault(picture, limits, instructions_for(picture, limits));
  if (fault)
    testkit::check(false, fault->rule, fault->sentence);
  else
    testkit::check(false, "the same picture always gets the same instructions");
}

}  // namespace

TEST_CASE("5h.27 The first rule that applies to a region counts, and no other", "[5h.27]") {
  Scene scene(3);
  scene.region(1, {1, 2}).middle = "1m";
  scene.region(1, {1, 2, 3}).members.old_voters = nodes_of({1, 2});
  RegionSeen& region = scene.picture.regions[0];
  step("node 1 leads both regions; region 1 lacks a replica, and is too large");
  scene.expect("region 1: learner on 3");
  step("no node can take the learner, so rule 2 does not apply, and rule 4 does");
  scene.silence(3, 400s);
  scene.expect("region 1: split at 1m");
  step("region 1 is not too large but hot, and no cut helps: rule 5 applies");
  region.middle.reset();
  region.requests = 9000;
  region.asked = {"1k", "1k"};
  scene.expect("region 1: lead from 2");
  check_random_pictures();
}

TEST_CASE("5h.28 Rule 5 hands over to the voter whose node leads fewest, at a difference of two",
          "[5h.28]") {
  Scene scene(4);
  scene.limits.arrivals_max = 0;  // so no replica moves
  const auto joint_region = [&scene](std::uint64_t leader) {
    scene.region(leader, {1, 2, 3, 4}).members.old_voters = nodes_of({1, 2, 3});
  };
  scene.region(1, {1, 3, 4});
  step("node 1 leads one region, and the others none");
  scene.expect("nothing");
  step(
      "node 1 also leads a joint region; node 2 has no replica of region 1, and 3 and 4 are equal");
  joint_region(1);
  scene.expect("region 1: lead from 3");
  step("node 1 leads three regions, node 3 leads one, and node 4 none");
  joint_region(1);
  joint_region(3);
  scene.expect("region 1: lead from 4");
}

TEST_CASE("5h.29 Rule 6 moves a replica only from a node that has at least two more, and no leader",
          "[5h.29]") {
  Scene scene(6);
  scene.region(1, {1, 2, 3});
  step("the voters' nodes have one replica each, and node 4 has none");
  scene.expect("nothing");
  step("node 1 has two replicas, but it leads, so rule 3 would not remove its voter");
  scene.region(0, {1, 5, 6});
  scene.expect("nothing");
  step("node 3 has two replicas too");
  scene.region(0, {3, 5, 6});
  scene.expect("region 1: learner on 4");
}

TEST_CASE("5h.30 No replica moves while a node is silent, or any region is being repaired",
          "[5h.30]") {
  Scene scene(7);
  scene.region(1, {1, 2, 3});
  RegionSeen& other = scene.region(5, {2, 5, 6});
  other.leader = patina::raft::no_node;
  step("node 2 has two replicas and node 4 none; node 7 is dead, which holds up no move");
  scene.silence(7, 400s);
  scene.expect("region 1: learner on 4");
  step("node 7, which has no replica, is only silent");
  scene.silence(7, 10s);
  scene.expect("nothing");
  step("node 7 is well, and region 2, whose leader is unknown, has a learner there");
  scene.silence(7, 0s);
  other.members.learners = nodes_of({7});
  scene.expect("nothing");
  step("region 2 has a voter too many");
  other.members = {nodes_of({2, 5, 6, 7}), {}, {}};
  scene.expect("nothing");
  step("node 5 leads region 2, which lacks a replica: rule 2 comes first, for a later region too");
  other.leader = NodeId{5};
  other.members.voters = nodes_of({2, 5});
  scene.expect("region 2: learner on 4");
}

TEST_CASE("5h.31 Rule 5 comes before rule 6, and a split holds up no other region", "[5h.31]") {
  Scene scene(4);
  scene.region(1, {1, 2, 3});
  scene.region(1, {1, 2, 3});
  step("node 1 leads both regions, and node 4 is empty: only region 2 is free to move a replica");
  scene.expect("region 1: lead from 2; region 2: learner on 4");
  step("nodes 1 and 2 lead one region each, and region 1 is too large");
  scene.picture.regions[0].leader = NodeId{2};
  scene.picture.regions[0].middle = "1m";
  scene.expect("region 1: split at 1m; region 2: learner on 4");
}

TEST_CASE("5h.32 The limits say how many voters are too many, and how many requests", "[5h.32]") {
  Scene scene(5);
  RegionSeen& region = scene.region(1, {1, 2, 3});
  testkit::step_about("placement.choice",
                      "the limits ask for two replicas, and the region has three");
  scene.limits.replicas = 2;
  scene.expect("region 1: remove 2");
  testkit::step_about(
      "placement.cut",
      "the limits ask for five replicas and allow ten requests; the region has five and eleven");
  scene.limits.replicas = 5;
  scene.limits.requests_max = 10;
  region.members.voters = nodes_of({1, 2, 3, 4, 5});
  region.requests = 11;
  region.asked = {"1a", "1b"};
  scene.expect("region 1: split at 1b");
}
