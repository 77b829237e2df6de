// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: your code on a cluster of real Raft groups, while a client writes and nodes fail.
#include <patina/fleet/fleet.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/fleet_story.hpp>

#include <string>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::FleetStory;

TEST_CASE(
    "5h.14 A cluster that loses a node for good has three replicas of each region again, and "
    "every write",
    "[5h.14]") {
  FleetStory story(5);
  story.split({"c", "e", "g", "j"});
  step("node 2 dies for good, while a client writes");
  story.fleet.silence(NodeId{2});
  story.write_for(120s);
  story.expect_no_complaint();
  for (const RegionSeen& region : story.fleet.picture().regions)
    CHECK_FALSE(region.members.has(NodeId{2}));
}

TEST_CASE("5h.15 A node that is only slow for a while is not replaced", "[5h.15]") {
  FleetStory story(4);
  story.split({"c", "e", "g", "j"});
  for (int i = 0; i < 3; ++i) {
    step("node 3 says nothing for 20 seconds, and comes back");
    const int copies = story.copies();
    story.fleet.silence(NodeId{3});
    story.write_for(20s);
    CHECK(story.copies() == copies);
    story.fleet.wake(NodeId{3});
    story.write_for(20s);
  }
  story.expect_no_complaint();
}

TEST_CASE("5h.16 A region with too many requests splits, and another node leads the new half",
          "[5h.16]") {
  Limits limits = testkit::cluster::fleet_limits();
  limits.requests_max = 7;
  FleetStory story(3, limits);
  step("one region has all keys, and ten requests a second; seven are allowed");
  story.write_for(60s);
  CHECK(story.fleet.picture().regions.size() > 1);
  story.expect_no_complaint();
}
