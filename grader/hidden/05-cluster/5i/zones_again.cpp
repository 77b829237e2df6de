// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i, hidden: the same rules with other clusters.
#include <patina/fleet/fleet.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/fleet_story.hpp>
#include <testkit/cluster/zoned_scene.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::FleetStory;
using testkit::cluster::nodes_of;
using testkit::cluster::sites_in;
using testkit::cluster::ZonedScene;

namespace {

// How many of the voters are in the zone that has most of them.
std::size_t crowd(const std::vector<NodeId>& voters, const Sites& sites) {
  std::map<std::string, std::size_t> in;
  std::size_t most = 0;
  for (const NodeId node : voters) most = std::max(most, ++in[site_of(sites, node).zone]);
  return most;
}

}  // namespace

TEST_CASE("5i.h01 A region of five replicas is spread over three zones, two at most in each",
          "[5i.h01]") {
  step("place five replicas, one after the other, on nine nodes in three zones");
  const Sites sites = sites_in({"a", "a", "a", "b", "b", "b", "c", "c", "c"});
  std::vector<NodeId> voters;
  for (int i = 0; i < 5; ++i) {
    voters.push_back(place_for(voters, sites));
    std::sort(voters.begin(), voters.end());
  }
  CHECK(voters == nodes_of({1, 2, 4, 5, 7}));
  CHECK(outlives({voters, {}, {}}, sites));
  step("a sixth comes to the third zone, and then one of the first goes");
  voters.insert(voters.end(), place_for(voters, sites));
  CHECK(voters.back() == NodeId{8});
  testkit::step_about("zones.removal", "node 1 leads");
  CHECK(goes_first(voters, NodeId{1}, sites) == NodeId{2});
}

TEST_CASE("5i.h02 A replica that moves never makes a zone more important for its region",
          "[5i.h02]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "moves");
  int worth = 0;
  for (int i = 0; i < 2000; ++i) {
    Sites sites = sites_in({"a", "a", "a", "b", "b", "b", "c", "c"});
    for (Site& site : sites) site.replicas = random.below(6);
    std::vector<NodeId> nodes = nodes_of({1, 2, 3, 4, 5, 6, 7, 8});
    for (std::size_t last = nodes.size() - 1; last > 0; --last)
      std::swap(nodes[last], nodes[random.below(last + 1)]);
    const NodeId from = nodes[0], to = nodes[3];
    std::vector<NodeId> voters(nodes.begin(), nodes.begin() + 3);
    std::sort(voters.begin(), voters.end());
    if (!is_worth_moving(voters, from, to, sites)) continue;
    ++worth;
    std::vector<NodeId> moved = voters;
    std::replace(moved.begin(), moved.end(), from, to);
    if (crowd(moved, sites) <= crowd(voters, sites)) continue;
    step("a replica moves from node " + to_string(from) + " to node " + to_string(to));
    CHECK(crowd(moved, sites) <= crowd(voters, sites));
    return;
  }
  testkit::check(worth > 100, "some replicas move");
}

TEST_CASE("5i.h03 A zone that is lost for good is replaced, and gets its part when it is back",
          "[5i.h03]") {
  ZonedScene scene({"a", "a", "b", "b", "c", "c"});
  for (int i = 0; i < 4; ++i) scene.region(1, {1, 3, 5});
  scene.rest(100);
  step("zone c is dead, and the other nodes lead");
  scene.silence(5, 400s);
  scene.silence(6, 400s);
  for (RegionSeen& region : scene.picture.regions) region.leader = region.members.voters.front();
  CHECK(scene.rest(100));
  for (const RegionSeen& region : scene.picture.regions) {
    CHECK(region.members.voters.size() == 3);
    CHECK_FALSE(region.members.has(NodeId{5}));
    CHECK_FALSE(region.members.has(NodeId{6}));
  }
  testkit::step_about("zones.moves", "it is back");
  scene.silence(5, 0s);
  scene.silence(6, 0s);
  CHECK(scene.rest(200));
  CHECK(scene.outlive() == 4);
}

TEST_CASE("5i.h04 A leader stays in the preferred zone, however many regions its node leads",
          "[5i.h04]") {
  step("zone b is preferred, and node 1 in zone a leads four regions");
  ZonedScene scene({"a", "b", "c"}, "b");
  for (int i = 0; i < 4; ++i) scene.region(1, {1, 2, 3});
  CHECK(scene.rest(50));
  CHECK(scene.led_by(NodeId{2}) == 4);
  step("node 2 is silent: the others share its regions when they are elected there");
  scene.silence(2, 10s);
  for (RegionSeen& region : scene.picture.regions) region.leader = NodeId{3};
  CHECK(scene.rest(50));
  CHECK(scene.led_by(NodeId{1}) == 2);
}

TEST_CASE("5i.h05 A cluster loses a zone for good, and no write", "[5i.h05]") {
  const std::vector<std::string> zones = {"a", "a", "b", "b", "c", "c"};
  FleetStory story(6);
  const ZonePlanner planner = testkit::cluster::planner_for(zones);
  story.fleet.plan_by(planner);
  story.split({"f"});
  story.write_for(40s);
  step("zone b dies for good, while a client writes");
  for (const std::uint64_t node : {3, 4}) story.fleet.silence(NodeId{node});
  story.write_for(80s);
  CHECK(story.lost_write() == "");
  for (const RegionSeen& region : story.fleet.picture().regions) {
    CHECK(region.members.voters.size() == 3);
    for (const NodeId node : region.members.voters) CHECK(planner.zone_of.at(node) != "b");
  }
}
