// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: commits in random configurations of voters, old voters and learners. The leader's id may be
// at any position among the ids of the members.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/print.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3b.74 A leader with any id commits an entry as soon as majorities have it", "[3b.74]") {
  check_cases(100, [](Dice& dice) {
    Solo node(draw_voter(dice, 7, patina::raft::features_up_to('b')));
    const Config& config = node.config();
    win_next_election(node);
    std::set<NodeId> holders = {config.id};
    for (const NodeId id : draw_order(dice, others_of(config.configuration, config.id))) {
      step("node " + to_string(id) + " acknowledges the no-op");
      node.receive(accept(id.value(), 1, 1));
      holders.insert(id);
      REQUIRE(node.glance().commit == Index{is_majority(config, holders) ? 1U : 0U});
    }
  });
}
