// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: reads and check-quorum in random configurations of voters, old voters and learners. The
// leader's id may be at any position among the ids of the members.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3e.59 A leader with any id answers reads and goes on leading only with majorities",
          "[3e.59]") {
  check_cases(100, [](Dice& dice) {
    Solo node(draw_voter(dice, 7, patina::raft::features_up_to('e')));
    const Config& config = node.config();
    win_next_election(node);
    std::vector<NodeId> peers = draw_order(dice, others_of(config.configuration, config.id));
    for (const NodeId id : peers) node.receive(accept(id.value(), 1, 1));
    peers.resize(dice.below(peers.size() + 1));
    std::set<NodeId> heard(peers.begin(), peers.end());
    heard.insert(config.id);
    step("it has committed its no-op, and is asked for a read");
    node->read_index(7);
    node.pump();
    for (const NodeId id : peers) step("only some answer each heartbeat: node " + to_string(id));
    for (auto left = 2 * config.election_ticks_min; left > 0; --left) {
      node.tick();
      for (const NodeId id : peers) node.receive(accept(id.value(), 1, 1));
    }
    REQUIRE((node.role() == Role::leader) == is_majority(config, heard));
    const RuleScope of_read("raft.read-needs-a-majority");
    REQUIRE(node.reads.size() == 1);
    REQUIRE(node.reads[0].is_refused == !is_majority(config, heard));
  });
}
