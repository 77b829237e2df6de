// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h, hidden: instructions that come late, and regions that something else keeps busy.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scene.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using patina::base::Random;
using testkit::step;
using testkit::cluster::Members;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;
using testkit::cluster::text_of;

namespace {

// A change that the region can make in this state. A split begins its next epoch.
Instruction draw_instruction(Random& random, Epoch epoch, const Members& members) {
  using Kind = Instruction::Kind;
  const NodeId node{1 + random.below(6)};
  Kind kind = Kind::add_learner;
  if (members.is_learner(node)) kind = random.chance(1, 2) ? Kind::promote : Kind::remove;
  if (members.is_voter(node)) kind = members.voters.size() > 2 ? Kind::remove : Kind::split;
  return {kind, GroupId{1}, epoch, members, node, kind == Kind::split ? "m" : ""};
}

}  // namespace

TEST_CASE("5h.h06 An instruction that comes late or twice changes nothing", "[5h.h06]") {
  Random random = Random::stream(testkit::seed(), "late instructions");
  Epoch epoch{1};
  Members members = {nodes_of({1, 2, 3}), {}, {}};
  std::vector<Instruction> given;
  for (int i = 0; i < 2000; ++i) {
    given.push_back(draw_instruction(random, epoch, members));
    const Instruction& comes =
        random.chance(1, 2) ? given.back() : given[random.below(given.size())];
    const bool is_current = comes.epoch == epoch && comes.members == members;
    const auto next = members_after(comes, epoch, members);
    if (next.has_value() != is_current) {
      step(text_of(comes) + ", given for " + text_of(comes.members) + " in epoch " +
           to_string(comes.epoch));
      step("the region has " + text_of(members) + " in epoch " + to_string(epoch));
      CHECK(next.has_value() == is_current);
      return;
    }
    if (!next) continue;
    members = *next;
    if (comes.kind == Instruction::Kind::split) epoch = Epoch{epoch.value() + 1};
  }
  testkit::check(epoch > Epoch{10}, "the region splits now and then");
}

TEST_CASE("5h.h07 All nodes with room share the copies of a dead node's regions", "[5h.h07]") {
  Scene scene(6);
  step("node 3 had replicas of seven regions; nodes 4 and 5 have a replica each, and node 6 none");
  for (int i = 0; i < 7; ++i) scene.region(1 + i % 2, {1, 2, 3});
  scene.region(4, {2, 4, 5});
  scene.silence(3, 400s);
  scene.expect(
      "region 1: learner on 6; region 2: learner on 4; region 3: learner on 5; "
      "region 4: learner on 6; region 5: learner on 4; region 6: learner on 5");
}

TEST_CASE("5h.h08 A region is split only while it has a leader that is well, and keeps its members",
          "[5h.h08]") {
  Scene scene(4);
  RegionSeen& region = scene.region(1, {1, 2, 3});
  region.middle = "1m";
  step("nobody knows its leader");
  region.leader = patina::raft::no_node;
  scene.expect("nothing");
  step("node 1 leads it, and has been silent for 10 s");
  region.leader = NodeId{1};
  scene.silence(1, 10s);
  scene.expect("nothing");
  step("node 1 is well, and node 4 is taking the place of node 3");
  scene.silence(1, 0s);
  region.members = {nodes_of({1, 2, 4}), nodes_of({1, 2, 3}), {}};
  scene.expect("nothing");
  step("node 4 has taken it");
  region.members = {nodes_of({1, 2, 4}), {}, {}};
  scene.expect("region 1: split at 1m");
}
