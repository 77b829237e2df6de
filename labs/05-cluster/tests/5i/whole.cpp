// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i: many regions in zones, and a cluster of real Raft groups that loses a zone.
#include <patina/fleet/fleet.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/fleet_story.hpp>
#include <testkit/cluster/zoned_scene.hpp>
#include <testkit/rule.hpp>

#include <string>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::FleetStory;
using testkit::cluster::ZonedScene;

namespace {

const std::vector<std::string> six = {"north", "north", "south", "south", "west", "west"};

}  // namespace

TEST_CASE("5i.11 A region never depends on one zone while its replica moves", "[5i.11]") {
  ZonedScene scene(six);
  for (const std::uint64_t leader : {1, 3, 5}) scene.region(leader, {1, 3, 5});
  testkit::step_about("zones.moves",
                      "three regions are on nodes 1, 3 and 5, and the other nodes have no replica");
  CHECK(scene.said() == "region 1: learner on 4");
  step("carry out the instructions one by one");
  for (int i = 0; i < 20; ++i) {
    scene.carry_out();
    CHECK(scene.outlive() == 3);
  }
  testkit::step_about("zones.moves", "each node has one or two replicas now");
  CHECK(scene.replicas_on(NodeId{2}) == 1);
  CHECK(scene.replicas_on(NodeId{6}) == 1);
}

TEST_CASE("5i.12 Every cluster with zones comes to rest, and each region outlives any zone",
          "[5i.12]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "zones");
  for (int i = 0; i < 60; ++i) {
    ZonedScene scene = testkit::cluster::draw_zoned_scene(random);
    const std::size_t regions = scene.picture.regions.size();
    const bool is_at_rest = scene.rest(400);
    if (is_at_rest && scene.outlive() == regions) continue;
    step("cluster " + std::to_string(i) + " of " + std::to_string(regions) + " regions");
    CHECK(is_at_rest);
    testkit::step_about("zones.spread", "count the regions that outlive any zone");
    CHECK(scene.outlive() == regions);
    return;
  }
  testkit::check(true, "all of them come to rest");
}

TEST_CASE("5i.13 A cluster goes on without a zone, and leads from there again when it is back",
          "[5i.13]") {
  FleetStory story(6);
  const ZonePlanner planner = testkit::cluster::planner_for(six, "north");
  story.fleet.plan_by(planner);
  story.split({"d", "h"});
  story.write_for(40s);
  step("the north is lost for 20 seconds, with the leaders of all regions");
  const std::size_t before = story.fleet.acknowledged().size();
  for (const std::uint64_t node : {1, 2}) story.fleet.silence(NodeId{node});
  story.write_for(20s);
  CHECK(story.fleet.acknowledged().size() > before + 50);
  step("the north is back");
  for (const std::uint64_t node : {1, 2}) story.fleet.wake(NodeId{node});
  story.write_for(20s);
  CHECK(story.lost_write() == "");
  testkit::step_about("zones.leader", "the north is the preferred zone");
  for (const RegionSeen& region : story.fleet.picture().regions)
    CHECK(planner.zone_of.at(region.leader) == "north");
}
