// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: majorities in many configurations, inputs that arrive while a timer runs, and a host that
// takes its Ready late.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/raft/reading.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Ticks;

TEST_CASE("3e.54 In any configuration, a majority of the voters confirms a read", "[3e.54]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("a read: " + each.text());
    Solo node = settled_leader(each.config(reading()));
    node->read_index(1);
    node.pump();
    agree(node, each.answering);
    REQUIRE(node.reads.size() == (each.is_majority ? 1U : 0U));
  }
}

TEST_CASE("3e.55 In any configuration, a majority of the voters decides a pre-vote", "[3e.55]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("a pre-vote for term 1: " + each.text());
    Solo node(each.config(pre_voting()));
    node.tick(node.config().election_ticks_max);
    for (const std::uint64_t id : each.answering) node.receive(pre_vote(id, 1));
    REQUIRE(node.term() == Term{each.is_majority ? 1U : 0U});
  }
}

TEST_CASE("3e.56 In any configuration, a busy leader stays only if it hears a majority",
          "[3e.56]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("two election time-outs of reads and commands: " + each.text());
    Solo node = settled_leader(each.config(patina::raft::features_up_to('e')));
    const Ticks limit = 2 * node.config().election_ticks_min;
    for (Ticks tick = 0; tick < limit && node.role() == Role::leader; ++tick) {
      node->read_index(tick);
      node.propose("x");
      agree(node, each.answering);
      node.tick();
    }
    REQUIRE(node.role() == (each.is_majority ? Role::leader : Role::follower));
  }
}

TEST_CASE("3e.57 A pre-candidate's wait goes on, whatever answers it gets", "[3e.57]") {
  Solo node = Solo::with(1, 5, pre_voting(), 1, {});
  node.tick_until(Role::pre_candidate);
  node.sent();
  step("of five voters, node 2 says yes and node 3 says no, before each tick of the longest wait");
  for (Ticks tick = 0; tick < node.config().election_ticks_max; ++tick) {
    node.receive(pre_vote(2, 2));
    node.receive(no_pre_vote(3, 1));
    node.tick();
  }
  step("by now it has asked the four others again");
  CHECK(node.sent(MessageType::pre_vote).size() == 4);
}

TEST_CASE("3e.58 Reads that end before the next Ready each keep their own answer", "[3e.58]") {
  Solo node = reading_leader(3);
  node->read_index(1);
  node.pump();
  node.is_written_at_once = false;
  step("the host is busy; node 2 confirms read 1 twice, and read 2 begins");
  agree(node, {2, 2});
  node->read_index(2);
  step("the leader is deposed, read 3 comes, and the host takes a Ready");
  node.become_follower_of(2, 2);
  node->read_index(3);
  const Ready ready = node.ready();
  REQUIRE(ready.reads.size() == 3);
  for (const auto& read : ready.reads) CHECK(read.is_refused == (read.context != 1));
}
