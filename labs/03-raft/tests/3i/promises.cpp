// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: what a lease rests on: those who echoed a round vote for nobody else for a while.
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE(
    "3i.16 A node that has heard a leader votes for nobody for an election time-out, even if it "
    "learns of a newer term meanwhile",
    "[3i.16]") {
  Solo node(leasing_config(5));
  node.tick(node.config().election_ticks_min - 1);
  node.become_follower_of(2, 1);
  step("node 5, which the leader does not reach, sends a late refusal of term 6");
  node.receive(no_vote(5, 6));
  REQUIRE(node.term() == Term{6});
  step("nodes 4 and 5 ask for its support and its vote");
  node.tick(node.config().election_ticks_min - 1);
  for (const Message& asked : {vote_request(4, 7, {9, 9}), pre_vote_request(5, 7, {9, 9})})
    for (const Message& answer : node.receive(asked)) CHECK(!answer.is_granted);
  CHECK(node.term() == Term{6});
  step("the time is over");
  node.tick();
  CHECK(node.answer(vote_request(4, 7, {9, 9})).is_granted);
  for (const bool has_lost : {false, true}) {
    step("another node hears its leader, gets timeout_now, and stands");
    Solo successor(leasing_config(3));
    successor.tick(successor.config().election_ticks_min - 1);
    successor.become_follower_of(2, 1);
    successor.receive(timeout_now(2, 1));
    if (has_lost) {
      step("a refusal of a newer term ends its election");
      successor.receive(no_vote(3, 3));
    }
    step("in the last tick of its promise, node 3 asks for its support and its vote");
    successor.tick(successor.config().election_ticks_min - 1);
    for (const Message& asked : {pre_vote_request(3, 7, {9, 9}), vote_request(3, 7, {9, 9})})
      for (const Message& answer : successor.receive(asked)) CHECK(!answer.is_granted);
  }
}

TEST_CASE(
    "3i.17 A node that has just restarted may have promised a lease, so it gives no vote and no "
    "support for an election time-out",
    "[3i.17]") {
  Solo node = Solo::with(1, 3, leasing(), 4, raft::log(1, {1, 4}));
  node.tick(node.config().election_ticks_min - 1);
  step("nodes 2 and 3 ask for its support and its vote");
  for (const Message& asked : {vote_request(2, 5, {9, 9}), pre_vote_request(3, 5, {9, 9})})
    for (const Message& answer : node.receive(asked)) CHECK(!answer.is_granted);
  CHECK(node.status().vote == patina::raft::no_node);
  step("the time is over");
  node.tick();
  CHECK(node.answer(vote_request(2, 5, {9, 9})).is_granted);
  Config config = leasing_config(3);
  config.configuration.learners = {NodeId{4}};
  for (const std::uint64_t id : {1, 4, 5}) {
    step("node " + std::to_string(id) + " of 'voters 1 2 3 learners 4' starts, and is asked");
    config.id = NodeId{id};
    Solo started(config);
    for (const Message& answer : started.receive(vote_request(2, 1))) CHECK(!answer.is_granted);
  }
}

TEST_CASE(
    "3i.18 A node that has just restarted votes for the candidate that its leader has chosen, and "
    "for no other",
    "[3i.18]") {
  Solo node = Solo::with(1, 3, leasing(), 4, raft::log(1, {1, 4}));
  step("node 2 stands for election, and no leader has asked it to");
  for (const Message& answer : node.receive(vote_request(2, 5, {9, 9}))) CHECK(!answer.is_granted);
  step("node 3 was told to lead");
  CHECK(node.answer(wished_vote_request(3, 5, {2, 4})).is_granted);
}

TEST_CASE(
    "3i.33 A lease begins with the newest round that a whole majority has reached, and no late "
    "echo shortens it",
    "[3i.33]") {
  Solo node = leasing_leader(5);
  std::vector<std::uint64_t> rounds;
  for (int tick = 0; tick < 5; ++tick) {
    node.tick();
    rounds.push_back(round_to(node, 2));
  }
  step("of five rounds, one a tick, node 2 echoes the fifth, node 3 the third, node 4 the first");
  node.receive(echo(node, 2, rounds[4]));
  node.receive(echo(node, 3, rounds[2]));
  node.receive(echo(node, 4, rounds[0]));
  step("the lease runs from the third round, which was sent two ticks ago");
  patina::raft::Ticks ticks_left = 0;
  for (; ticks_left < 20 && reads_at_once(node); ++ticks_left) node.tick();
  CHECK(ticks_left == lease_of(node) - 2);
  step("another leader's lease ends; in this tick it sends a heartbeat, and a round for a read");
  Solo other = leasing_leader(3);
  other.tick(lease_of(other));
  const std::uint64_t heartbeat = round_to(other, 2);
  REQUIRE(!reads_at_once(other));
  step_about("raft.lease-reads", "node 2 echoes only the heartbeat: a new read overtakes that one");
  other.receive(echo(other, 2, heartbeat));
  CHECK(reads_at_once(other));
}

TEST_CASE("3i.34 A read by lease has commit_index as its index, and only a leader answers one",
          "[3i.34]") {
  Solo node = leasing_leader(3);
  step("entry 1 is committed and entry 2 is not; ask for a read");
  node.propose("x");
  REQUIRE(reads_at_once(node));
  CHECK(node.reads.back().index == Index{1});
  step("ask the only voter of a cluster for a read, before it has elected itself");
  Solo alone(leasing_config(1));
  CHECK(!reads_at_once(alone));
}

TEST_CASE("3i.35 A leader keeps its lease during a transfer until it sends timeout_now",
          "[3i.35]") {
  Solo node = leasing_leader(3);
  node.propose("x");
  answer_all(node, 2, 2);
  step("hand over to node 3, which lacks an entry; ask for a read");
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  CHECK(reads_at_once(node));
  step("node 3 has the entry, and is told to stand; ask for a read");
  answer_all(node, 3, 3);
  CHECK(!reads_at_once(node));
}

TEST_CASE("3i.36 A commit_index of an earlier term is not enough for a new leader's reads by lease",
          "[3i.36]") {
  Solo node = Solo::with(1, 3, leasing(), 1, raft::log(1, {1, 1}));
  node.receive(append(2, 1, {2, 1}, {}, 1));
  step(
      "a node knows that entry 1 of 2 is committed, and wins term 2; node 2 echoes, but lacks the "
      "no-op");
  node.become_leader();
  node.receive(accept(2, 2, 2));
  CHECK(!reads_at_once(node));
}
