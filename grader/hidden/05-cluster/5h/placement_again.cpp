// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h, hidden: the same rules with other clusters.
#include <patina/fleet/fleet.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/fleet_story.hpp>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::FleetStory;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;

TEST_CASE("5h.h01 A learner whose node dies makes room for another one", "[5h.h01]") {
  Scene scene(6);
  RegionSeen& region = scene.region(2, {2, 3, 4}, {5});
  region.caught_up = nodes_of({5});
  step("node 4 is dead, and node 5, where the learner is, says nothing");
  scene.silence(4, 400s);
  scene.silence(5, 50s);
  scene.expect("nothing");
  scene.silence(5, 400s);
  scene.expect("region 1: remove 5");
  scene.carry_out();
  scene.expect("region 1: learner on 1");
}

TEST_CASE("5h.h02 No other cut divides the requests better", "[5h.h02]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "requests");
  for (int i = 0; i < 300; ++i) {
    std::vector<std::string> asked;
    const std::uint64_t letters = 1 + random.below(6);
    for (std::uint64_t n = random.below(30); n > 0; --n) {
      const std::uint64_t letter = random.below(letters);
      asked.emplace_back(1, static_cast<char>('a' + letter * random.below(2)));
    }
    const auto smaller = [&asked](const std::string& at) {
      const auto before = static_cast<std::size_t>(std::count_if(
          asked.begin(), asked.end(), [&at](const std::string& key) { return key < at; }));
      return std::min(before, asked.size() - before);
    };
    std::size_t best = 0;
    for (const std::string& key : asked) best = std::max(best, smaller(key));
    const std::optional<std::string> cut = halving_key(asked);
    const bool helps = best > 0 && 4 * best >= asked.size();
    if (cut.has_value() == helps && (!cut || smaller(*cut) == best)) continue;
    step(std::to_string(asked.size()) + " requests, of which a cut can put " +
         std::to_string(best) + " on the smaller side");
    CHECK(cut.has_value() == helps);
    CHECK((!cut || smaller(*cut) == best));
    return;
  }
  testkit::check(true, "all cuts are the best ones");
}

TEST_CASE("5h.h03 A region with five replicas replaces two dead ones, one after the other",
          "[5h.h03]") {
  step("nodes 2 and 5 are dead: carry out all instructions");
  Scene scene(7);
  scene.limits.replicas = 5;
  scene.region(1, {1, 2, 3, 4, 5});
  scene.silence(2, 400s);
  scene.silence(5, 500s);
  std::string said;
  for (int i = 0; i < 20; ++i) {
    if (scene.said() != "nothing") said += scene.said() + "; ";
    scene.carry_out();
  }
  CHECK(said ==
        "region 1: learner on 6; region 1: promote 6; region 1: learner on 7; region 1: promote 7; "
        "region 1: remove 2; region 1: remove 5; ");
}

TEST_CASE("5h.h04 A region gets one instruction at a time, and few replicas move", "[5h.h04]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "more clusters");
  for (int i = 0; i < 60; ++i) {
    Scene scene = testkit::cluster::draw_scene(random);
    std::size_t moved = 0, repeated = 0;
    for (int times = 0; times < 300; ++times) {
      std::set<GroupId> groups;
      for (const Instruction& each : scene.instructions()) {
        if (!groups.insert(each.group).second) ++repeated;
        if (each.kind == Instruction::Kind::add_learner) ++moved;
      }
      if (scene.carry_out() == 0) break;
    }
    const std::size_t replicas = 3 * scene.picture.regions.size();
    if (repeated == 0 && moved <= replicas && scene.said() == "nothing") continue;
    step("cluster " + std::to_string(i) + " with " + std::to_string(replicas) + " replicas");
    CHECK(repeated == 0);
    CHECK(moved <= replicas);
    scene.expect("nothing");
    return;
  }
  testkit::check(true, "all of them come to rest soon");
}

TEST_CASE("5h.h05 A cluster loses two nodes for good, one after the other, and no write",
          "[5h.h05]") {
  FleetStory story(6);
  story.split({"d", "h"});
  for (const std::uint64_t node : {1, 3}) {
    step("node " + std::to_string(node) + " dies for good, while a client writes");
    story.fleet.silence(NodeId{node});
    story.write_for(100s);
    story.expect_no_complaint();
  }
}
