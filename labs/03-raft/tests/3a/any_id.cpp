// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3a: elections in random configurations of voters, old voters and learners. The candidate's id may
// be at any position among the ids of the members.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/print.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3a.71 A candidate with any id leads as soon as majorities have voted for it",
          "[3a.71]") {
  check_cases(100, [](Dice& dice) {
    Solo node(draw_voter(dice, 7, patina::raft::features_up_to('a')));
    const Config& config = node.config();
    for (auto left = config.election_ticks_max; left > 0 && node.term() == Term{}; --left)
      node.tick();
    std::set<NodeId> supporters = {config.id};
    for (const NodeId id : draw_order(dice, others_of(config.configuration, config.id))) {
      step("node " + to_string(id) + " votes for it");
      node.receive(vote(id.value(), 1));
      supporters.insert(id);
      REQUIRE(node.role() == (is_majority(config, supporters) ? Role::leader : Role::candidate));
    }
  });
}
