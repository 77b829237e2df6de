// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e, check-quorum: a leader that nobody hears, and candidates that nobody needs (thesis, 6.2,
// 4.2.3).
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3e.21 A leader that hears no majority for an election time-out steps down (thesis 6.2)",
          "[3e.21]") {
  Solo node(1, 5, checking());
  node.become_leader();
  const Term term = node.term();
  step("one of four other nodes answers, and time goes on");
  for (patina::raft::Ticks tick = 0; tick <= 2 * node.config().election_ticks_min; ++tick) {
    node.tick();
    if (node.role() == Role::leader) node.receive(accept(2, term.value(), 1));
  }
  CHECK(node.role() != Role::leader);
  CHECK(node.glance().leader == patina::raft::no_node);
}

TEST_CASE("3e.22 A leader stays as long as it hears from a majority", "[3e.22]") {
  Solo node(1, 5, checking());
  node.become_leader();
  const Term term = node.term();
  step("two of four others answer now and then");
  for (patina::raft::Ticks tick = 0; tick < 20 * node.config().election_ticks_max; ++tick) {
    node.tick();
    if (tick % (node.config().election_ticks_min / 2) == 0) {
      node.receive(accept(2, term.value(), 1));
      node.receive(accept(4, term.value(), 1));
    }
  }
  CHECK(node.role() == Role::leader);
  CHECK(node.term() == term);
}

TEST_CASE(
    "3e.23 A node that hears a leader ignores candidates, even those of a newer term (thesis "
    "4.2.3)",
    "[3e.23]") {
  Solo node(1, 3, checking());
  node.become_follower_of(2, 1);
  step("node 3, which the leader does not reach, stands in term 9");
  node.receive(vote_request(3, 9, {9, 9}));
  CHECK(node.term() == Term{1});
  CHECK(node.glance().leader == NodeId{2});
  CHECK(node.sent(MessageType::vote_response) == std::vector<Message>{});
}

TEST_CASE(
    "3e.24 When the leader has been silent for an election time-out, a node answers candidates "
    "again",
    "[3e.24]") {
  Solo node(1, 3, checking());
  node.become_follower_of(2, 1);
  step("the shortest election time-out passes without a message from the leader");
  node.tick(node.config().election_ticks_min);
  const Message answer = node.answer(vote_request(3, 20, {9, 9}));
  CHECK(answer.is_granted);
  CHECK(node.term() == Term{20});
}

TEST_CASE("3e.25 No candidate deposes a leader, but a newer term in an answer does", "[3e.25]") {
  Solo node(1, 3, checking());
  node.become_leader();
  step("node 3 stands in term 8");
  node.receive(vote_request(3, 8, {9, 9}));
  CHECK(node.role() == Role::leader);
  step_about("raft.term-order", "node 3 refuses the leader's message, in term 8");
  node.receive(refuse(3, 8, 0));
  CHECK(node.role() != Role::leader);
  CHECK(node.term() == Term{8});
}

TEST_CASE("3e.26 A node that hears a leader supports nobody else, however new its log (thesis 9.6)",
          "[3e.26]") {
  Solo node(1, 3, pre_voting());
  node.become_follower_of(2, 1);
  step("node 3, which the leader does not reach, asks about the next term");
  const Message heard = node.answer(pre_vote_request(3, 2, {9, 9}));
  CHECK(!heard.is_granted);
  CHECK(node.glance().leader == NodeId{2});
  step("the leader sends nothing for an election time-out");
  node.tick(node.config().election_ticks_min);
  CHECK(node.answer(pre_vote_request(3, 2, {9, 9})).is_granted);
}

TEST_CASE(
    "3e.38 A leader counts as live for exactly election_ticks_min ticks, and only in its own term "
    "(thesis 4.2.3)",
    "[3e.38]") {
  Solo node(1, 3, checking());
  node.tick(5);
  node.become_follower_of(2, 1);
  step("one tick less than election_ticks_min after the leader's message, a candidate asks");
  node.tick(node.config().election_ticks_min - 1);
  CHECK(node.receive(vote_request(3, 5)) == std::vector<Message>{});
  REQUIRE(node.term() == Term{1});
  step("the leader is heard again; an answer then tells of term 2, whose leader is unknown");
  node.become_follower_of(2, 1);
  node.receive(no_vote(3, 2));
  CHECK(node.answer(vote_request(3, 2)).is_granted);
  step("a node whose leader is silent gives a vote, which restarts its wait, and is asked again");
  Config config = node.config();
  config.election_ticks_max = 1000;
  Solo patient(config);
  patient.become_follower_of(2, 1);
  patient.tick(config.election_ticks_min);
  patient.receive(vote_request(3, 1));
  CHECK(patient.receive(vote_request(3, 2)).size() == 1);
}

TEST_CASE(
    "3e.39 A leader steps down in its own term, after one to two times election_ticks_min of "
    "silence",
    "[3e.39]") {
  Config config = Solo(1, 3, checking()).config();
  config.election_ticks_max = 50;
  Solo node(config);
  node.become_leader();
  step("election_ticks_min is 10, election_ticks_max 50; node 2 answers after each ninth tick");
  for (int i = 0; i < 12; ++i) {
    node.tick(9);
    REQUIRE(node.role() == Role::leader);
    node.receive(accept(2, 1, 1));
  }
  step("nobody answers for twenty ticks");
  node.tick(20);
  CHECK(node.role() == Role::follower);
  CHECK(node.term() == Term{1});
}
