// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that both planners count a planned removal at once, so that several regions with a spare
// replica do not all drop it from the same node.
#include <patina/cluster/placement.hpp>
#include <server/pd/zone_planner.hpp>

#include <testkit/catch.hpp>

#include <vector>

namespace {

using namespace patina::cluster;

// Three regions, each with a voter on all four nodes, and led by node 1.
Picture one_voter_too_many() {
  Picture picture;
  RegionSeen region;
  region.leader = NodeId{1};
  for (unsigned node = 1; node <= 4; ++node) {
    picture.nodes.push_back({NodeId{node}, {}});
    region.members.voters.emplace_back(node);
  }
  for (unsigned group = 2; group <= 4; ++group) {
    region.region.group = GroupId{group};
    picture.regions.push_back(region);
  }
  return picture;
}

TEST_CASE("Regions remove their spare replicas from different nodes") {
  std::vector<std::uint64_t> nodes;
  for (const Instruction& given : instructions_for(one_voter_too_many(), {}))
    if (given.kind == Instruction::Kind::remove) nodes.push_back(given.node.value());
  CHECK(nodes == std::vector<std::uint64_t>{2, 3, 4});
}

TEST_CASE("With zones too, regions remove their spare replicas from different nodes") {
  ZonePlanner planner;
  for (unsigned node = 1; node <= 4; ++node) planner.zone_of[NodeId{node}] = "east";
  std::vector<std::uint64_t> nodes;
  for (const Directive& directive : planner(one_voter_too_many(), {}))
    if (directive.given.kind == Instruction::Kind::remove)
      nodes.push_back(directive.given.node.value());
  CHECK(nodes == std::vector<std::uint64_t>{2, 3, 4});
}

// Moving such a replica would achieve nothing. After adding the new replica, the planner would have
// to drop one of the two. It would drop the new one, because the old one is the leader.
TEST_CASE("A region whose only voter is its leader starts no move") {
  Picture picture = one_voter_too_many();
  for (RegionSeen& region : picture.regions) region.members.voters = {region.leader};
  CHECK(instructions_for(picture, {.replicas = 1}).empty());
}

}  // namespace
