// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e, pre-vote: timers, terms at their limits, and answers that come late (thesis, 9.6).
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/rule.hpp>

#include <cstdint>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::no_node;

namespace {

const std::vector<Message> no_messages;

// Node 1 of five in term 4, with a vote for node 5 and one entry. Its election timeout is always
// ten ticks.
Solo punctual() {
  Config config = Solo(1, 5, pre_voting()).config();
  config.election_ticks_min = config.election_ticks_max = 10;
  Restored restored;
  restored.hard_state = {Term{4}, NodeId{5}, Index{0}};
  restored.entries = log(1, {4});
  return {config, restored};
}

}  // namespace

TEST_CASE(
    "3e.44 A node refuses a pre-vote for its own term, and a refusal always carries the node's "
    "term",
    "[3e.44]") {
  Solo node = punctual();
  step("a node of term 4 is asked about term 4");
  CHECK_FALSE(node.answer(pre_vote_request(5, 4, {1, 4})).is_granted);
  step_about("raft.pre-vote-answers",
             "it is asked about term 9, by a candidate whose log is too old");
  const Message refusal = node.answer(pre_vote_request(2, 9));
  CHECK_FALSE(refusal.is_granted);
  CHECK(refusal.term == Term{4});
  CHECK(node.term() == Term{4});
}

TEST_CASE("3e.45 A pre-vote is granted whatever the node's vote is, and the node's wait goes on",
          "[3e.45]") {
  Solo node = punctual();
  step("a node that voted for node 5 in term 4 has waited 6 of 10 ticks; node 2 asks about term 5");
  node.tick(6);
  CHECK(node.answer(pre_vote_request(2, 5, {1, 4})).is_granted);
  step("the wait ends four ticks later; as a pre-candidate the node keeps its vote");
  CHECK(node.tick_until(Role::pre_candidate) == 4);
  CHECK(node.status().vote == NodeId{5});
  step("a pre-candidate supports others too, and stays a pre-candidate");
  node.sent();
  CHECK(node.answer(pre_vote_request(3, 5, {1, 4})).is_granted);
  CHECK(node.role() == Role::pre_candidate);
  step_about("raft.who-restarts-the-wait", "another node refuses a pre-vote after 6 of 10 ticks");
  Solo other = punctual();
  other.tick(6);
  other.receive(pre_vote_request(2, 5));
  CHECK(other.tick_until(Role::pre_candidate) == 4);
}

TEST_CASE("3e.46 A pre-candidate without support asks again after a whole wait, and not before",
          "[3e.46]") {
  Solo node = punctual();
  node.tick_until(Role::pre_candidate);
  node.sent();
  step("nine ticks of a wait of ten pass without an answer");
  node.tick(9);
  CHECK(node.sent(MessageType::pre_vote) == no_messages);
  step("the tenth tick passes");
  node.tick();
  CHECK(node.sent(MessageType::pre_vote).size() == 4);
}

TEST_CASE("3e.47 The answers of a lost election or pre-vote do not count in the next pre-vote",
          "[3e.47]") {
  Solo node = punctual();
  step("a candidate of term 5 among five gets the vote of node 2, and then its wait ends");
  node.become_candidate();
  node.receive(vote(2, 5));
  node.tick_until(Role::pre_candidate);
  step("the vote of node 4 in term 5 arrives late, and node 3 supports term 6");
  node.receive(vote(4, 5));
  node.receive(pre_vote(3, 6));
  CHECK(node.role() == Role::pre_candidate);
  step("a late yes of node 5 is for term 5, which the node asked about before");
  node.receive(pre_vote(5, 5));
  CHECK(node.role() == Role::pre_candidate);
  step("node 2 refuses, and the wait ends; in the second try, only node 4 supports term 6");
  node.receive(no_pre_vote(2, 5));
  node.tick(10);
  node.receive(pre_vote(4, 6));
  CHECK(node.role() == Role::pre_candidate);
  step("node 2, which refused in the first try, now supports term 6 too");
  node.receive(pre_vote(2, 6));
  CHECK(node.role() == Role::candidate);
}

TEST_CASE("3e.48 Refusals are no support, and support does not count once a leader is heard",
          "[3e.48]") {
  Solo node = punctual();
  node.tick_until(Role::pre_candidate);
  step("a pre-candidate of term 4 among five is refused by nodes 2 and 3, in term 4");
  for (const std::uint64_t id : {2, 3}) node.receive(no_pre_vote(id, 4));
  REQUIRE(node.role() == Role::pre_candidate);
  step("it hears leader 2 of term 4; then the support of nodes 4 and 5 arrives");
  node.become_follower_of(2, 4);
  for (const std::uint64_t id : {4, 5}) node.receive(pre_vote(id, 5));
  CHECK(node.role() == Role::follower);
  CHECK(node.term() == Term{4});
}

TEST_CASE("3e.49 A refusal tells a pre-candidate the next term, but not who leads it (etcd #8501)",
          "[3e.49]") {
  Solo node = punctual();
  node.tick_until(Role::pre_candidate);
  step("a pre-candidate of term 4 asks about term 5, and node 2 refuses in term 5");
  node.receive(no_pre_vote(2, 5));
  CHECK(node.role() == Role::follower);
  CHECK(node.term() == Term{5});
  step_about("raft.known-leader", "node 2 may or may not lead term 5");
  CHECK(node.status().leader == no_node);
}
