// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: a leader that hands over (thesis, 3.10).
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Refusal;

TEST_CASE(
    "3i.01 A leader that hands over tells a voter with the whole log to stand at once (thesis "
    "3.10)",
    "[3i.01]") {
  Solo node = leasing_leader(3);
  step("node 1 leads, and is asked to hand over to node 3");
  CHECK(node->transfer(NodeId{3}).is_taken());
  node.pump();
  const std::vector<Message> told = node.sent(MessageType::timeout_now);
  REQUIRE(told.size() == 1);
  CHECK(told[0].to == NodeId{3});
  CHECK(told[0].term == node.term());
}

TEST_CASE("3i.02 A successor that lacks entries gets them first, and is then told once to stand",
          "[3i.02]") {
  Solo node = leasing_leader(3);
  const std::uint64_t term = node.term().value();
  step("two commands reach only node 2, and then the leader is to hand over to node 3");
  node.propose("a");
  node.propose("b");
  node.receive(accept(2, term, last_of(node)));
  CHECK(node->transfer(NodeId{3}).is_taken());
  node.tick(2);
  CHECK(node.sent(MessageType::timeout_now) == std::vector<Message>{});
  step("node 3 acknowledges the first command");
  node.receive(accept(3, term, last_of(node) - 1));
  CHECK(node.sent(MessageType::timeout_now) == std::vector<Message>{});
  step("node 3 acknowledges the second command, twice, and time goes on");
  node.receive(accept(3, term, last_of(node)));
  node.receive(accept(3, term, last_of(node)));
  node.tick(2);
  CHECK(node.sent(MessageType::timeout_now).size() == 1);
}

TEST_CASE("3i.03 A leader does not hand over to itself, to a learner or to a stranger", "[3i.03]") {
  Config config = leasing_config(3);
  config.configuration.learners = {NodeId{4}};
  Solo node = leasing_leader(config);
  for (const std::uint64_t to : {1, 4, 9, 0}) {
    step("asked to hand over to " + std::to_string(to));
    CHECK(node->transfer(NodeId{to}).refusal == Refusal::invalid);
    node.pump();
    CHECK(node.sent(MessageType::timeout_now) == std::vector<Message>{});
    CHECK(node.propose("still here").is_taken());
  }
}

TEST_CASE(
    "3i.04 During a transfer, which lasts an election time-out at most, the leader takes no "
    "commands",
    "[3i.04]") {
  Solo node = leasing_leader(3);
  const std::uint64_t last = last_of(node);
  step("the leader is to hand over to node 3, which never answers");
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  for (patina::raft::Ticks tick = 1; tick < node.config().election_ticks_min; ++tick) {
    node.tick();
    node.receive(accept(2, node.term().value(), last));
    CHECK(node.propose("x").refusal == Refusal::transferring);
  }
  CHECK(last_of(node) == last);
  step("the time is over");
  node.tick();
  CHECK(node.propose("x").is_taken());
  CHECK(node.role() == Role::leader);
}

TEST_CASE(
    "3i.05 During a transfer a leader refuses another one, and a repeated request changes nothing",
    "[3i.05]") {
  Solo node = leasing_leader(3);
  node.propose("x");
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  node.tick(node.config().election_ticks_min - 1);
  step("asked to hand over to node 2 instead");
  CHECK(node->transfer(NodeId{2}).refusal == Refusal::transferring);
  step("asked once more for node 3, just before the time is over");
  CHECK(node->transfer(NodeId{3}).is_taken());
  CHECK(node.propose("y").refusal == Refusal::transferring);
  step("the time limit of the first request is over");
  node.receive(accept(2, node.term().value(), last_of(node)));
  node.tick();
  CHECK(node.propose("y").is_taken());
}

TEST_CASE("3i.06 A transfer ends with the leadership, so a node that leads again takes commands",
          "[3i.06]") {
  Solo node = leasing_leader(3);
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  node.pump();
  step("node 3 stands, and node 1 has voted for it");
  const std::uint64_t term = node.term().value() + 1;
  const Message answer =
      node.answer(wished_vote_request(3, term, {last_of(node), node.term().value()}));
  CHECK(answer.is_granted);
  CHECK(node.role() == Role::follower);
  CHECK(node->transfer(NodeId{2}).refusal == Refusal::not_leader);
  step("node 3 never answers, and node 1 wins the next election");
  node.become_leader();
  CHECK(node.propose("x").is_taken());
  step_about("raft.transfer-when-even", "it hands over again, to a node with the whole log");
  answer_all(node, 2, 3);
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  node.pump();
  CHECK(node.sent(MessageType::timeout_now).size() == 1);
}

TEST_CASE(
    "3i.27 Each transfer sends timeout_now once, however often it is requested, and has its own "
    "deadline",
    "[3i.27]") {
  Solo node = leasing_leader(3);
  const auto refuses_until_next_tick = [&node] {
    REQUIRE(node.propose("x").refusal == Refusal::transferring);
    answer_all(node, 2, 3);
    node.tick();
  };
  for (const std::uint64_t to : {3, 2}) {
    step("ask twice for a transfer to node " + std::to_string(to) +
         ", which has the whole log but never stands");
    for (int i = 0; i < 2; ++i) REQUIRE(node->transfer(NodeId{to}).is_taken());
    node.pump();
    CHECK(of_type(node.sent_to(to), MessageType::timeout_now).size() == 1);
    step_about("raft.transfer-is-bounded",
               "the transfer lasts for election_ticks_min ticks, and appends no entry");
    for (patina::raft::Ticks tick = 0; tick < node.config().election_ticks_min; ++tick)
      refuses_until_next_tick();
    CHECK(last_of(node) == 1);
  }
}

TEST_CASE("3i.28 The successor needs the whole log, not only the committed entries (thesis 3.10)",
          "[3i.28]") {
  Solo node = leasing_leader(5);
  node.propose("x");
  step("node 3 has all committed entries, and only node 2 has the last one; hand over to node 3");
  answer_all(node, 2, 2);
  const patina::raft::Proposed proposed = node->transfer(NodeId{3});
  CHECK(proposed.is_taken());
  CHECK(proposed.first == Index{0});
  node.tick();
  CHECK(node.sent(MessageType::timeout_now) == std::vector<Message>{});
  for (const bool has_entry : {false, true}) {
    step(std::string("another leader hands over before its disk has entry 2, which node 3 ") +
         (has_entry ? "has" : "lacks"));
    Solo writing = leasing_leader(3);
    writing.is_written_at_once = false;
    writing.propose("x");
    Ready unwritten = writing.ready();
    writing.receive(accept(3, 1, has_entry ? 2 : 1));
    REQUIRE(writing->transfer(NodeId{3}).is_taken());
    writing.finish(unwritten);
    writing.is_written_at_once = true;
    writing.pump();
    CHECK(writing.sent(MessageType::timeout_now).size() == (has_entry ? 1U : 0U));
  }
}
