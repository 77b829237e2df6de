// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: majorities in many configurations, heartbeats of a busy leader, and the size of messages.
#include <testkit/catch.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

TEST_CASE("3b.70 In any configuration, a majority of the voters commits an entry", "[3b.70]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("the no-op: " + each.text());
    Solo node = elected_leader(each.config(features_up_to('b')));
    agree(node, each.answering);
    REQUIRE(commit_of(node) == (each.is_majority ? 1U : 0U));
    step("a command, with the same answers");
    node.propose("x");
    agree(node, each.answering);
    REQUIRE(commit_of(node) == (each.is_majority ? 2U : 0U));
  }
}

TEST_CASE("3b.71 Commands and answers do not delay the heartbeat after a lost probe", "[3b.71]") {
  Config config{.id = NodeId{1}, .configuration = voters_up_to(3), .features = features_up_to('b')};
  config.heartbeat_ticks = 3;
  Solo node(config, {{Term{1}, {}, {}}, nullptr, log(1, {1, 1})});
  node.become_leader();
  step("node 3 refuses the first message, and the leader's probe is lost");
  node.receive(refuse(3, 2, 2, {1, 0}));
  node.sent();
  step("for heartbeat_ticks ticks, node 2 acknowledges a new command before each tick");
  for (patina::raft::Ticks tick = 0; tick < config.heartbeat_ticks; ++tick) {
    node.propose("x");
    agree(node, {2});
    node.tick();
  }
  CHECK_FALSE(node.sent_to(3).empty());
}

TEST_CASE("3b.72 A message has as many entries as its limits allow", "[3b.72]") {
  Config config{.id = NodeId{1}, .configuration = voters_up_to(3), .features = features_up_to('b')};
  config.message_entries_max = 100;
  Solo node = settled_leader(config);
  step("message_entries_max is 100; propose 150 small commands in one call");
  node->propose(std::vector<Bytes>(150, Bytes("x")));
  node.pump();
  const std::vector<Message> sent = with_entries(node.sent_to(2));
  REQUIRE_FALSE(sent.empty());
  CHECK(sent[0].entries.size() == 100);
  step("message_bytes_max is 8; propose commands of 4, 0, 4, 0 and 1 bytes in one call");
  config.message_bytes_max = 8;
  Solo other = settled_leader(config);
  other->propose(std::vector{Bytes("four"), Bytes(), Bytes("more"), Bytes(), Bytes("x")});
  other.pump();
  const std::vector<Message> filled = with_entries(other.sent_to(2));
  REQUIRE_FALSE(filled.empty());
  CHECK(filled[0].entries.size() == 4);
}
