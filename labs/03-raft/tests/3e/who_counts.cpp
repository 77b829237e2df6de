// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: which nodes count towards the majority for a read, a pre-vote and check-quorum (paper,
// section 6).
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Node 1, while the voters change from 1 2 3 to 1 4 5. Nodes 6 and 7 are learners.
Solo in_joint(const Features& features) {
  Config config;
  config.id = NodeId{1};
  config.configuration = with_learners(joint({1, 2, 3}, {1, 4, 5}), {6, 7});
  config.features = features;
  return {config};
}

struct Group {
  std::string name;
  std::vector<std::uint64_t> nodes;
  bool is_enough;
};

std::vector<Group> groups() {
  return {{"all old voters and the learners", {2, 3, 6, 7}, false},
          {"all new voters and the learners", {4, 5, 6, 7}, false},
          {"one old and one new voter", {3, 5}, true}};
}

}  // namespace

TEST_CASE("3e.35 In a joint configuration a read needs the echoes of both majorities (paper, 6)",
          "[3e.35]") {
  for (const Group& group : groups()) {
    step("the leader's round for a read is echoed by " + group.name);
    Solo node = in_joint(reading());
    node.become_leader();
    agree(node, {2, 4});
    node->read_index(1);
    node.pump();
    agree(node, group.nodes);
    CHECK(node.reads.size() == (group.is_enough ? 1U : 0U));
  }
}

TEST_CASE(
    "3e.36 In a joint configuration a pre-candidate asks all voters, and needs both majorities "
    "(paper, 6)",
    "[3e.36]") {
  for (const Group& group : groups()) {
    step("a pre-candidate asks the old voters 2 and 3 and the new voters 4 and 5, but no learner");
    Solo node = in_joint(pre_voting());
    node.tick_until(Role::pre_candidate);
    for (std::uint64_t id = 2; id <= 7; ++id) CHECK(node.sent_to(id).size() == (id <= 5 ? 1U : 0U));
    step("it is supported by " + group.name);
    for (const std::uint64_t id : group.nodes) node.receive(pre_vote(id, 1));
    CHECK(node.role() == (group.is_enough ? Role::candidate : Role::pre_candidate));
  }
}

TEST_CASE(
    "3e.37 In a joint configuration a leader stays only if it hears both majorities (paper, 6)",
    "[3e.37]") {
  for (const Group& group : groups()) {
    step("for two election time-outs the leader hears only " + group.name);
    Solo node = in_joint(checking());
    node.become_leader();
    for (patina::raft::Ticks tick = 0;
         tick < 2 * node.config().election_ticks_min && node.role() == Role::leader; ++tick) {
      agree(node, group.nodes);
      node.tick();
    }
    CHECK(node.role() == (group.is_enough ? Role::leader : Role::follower));
  }
}
