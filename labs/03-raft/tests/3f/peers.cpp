// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: what a leader checks before a change, and what it assumes about its peers (thesis, 4).
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Refusal;

TEST_CASE(
    "3f.31 The list of learners is checked like that of the voters, and learners alone are no "
    "cluster",
    "[3f.31]") {
  Solo node = changing_leader(3);
  for (const Configuration& wanted :
       {with_learners(voters_up_to(3), {0}), with_learners(voters_up_to(3), {4, 4}),
        with_learners(voters_up_to(3), {3, 4}), with_learners({}, {4})}) {
    step("ask for: " + std::string(wanted.encode().view()));
    REQUIRE(ask(node, wanted).refusal == Refusal::invalid);
  }
}

TEST_CASE(
    "3f.32 A change waits for an entry of the leader's own term, and for an uncommitted change of "
    "learners",
    "[3f.32]") {
  Solo node = Solo::with(1, 3, changing(), 1, raft::log(1, {1}));
  node.receive(append(2, 1, {1, 1}, {}, 1));
  step(
      "a node knows that its entry of term 1 is committed, wins term 2, and is asked for a "
      "learner");
  node.become_leader();
  REQUIRE(ask(node, with_learners(voters_up_to(3), {4})).refusal == Refusal::busy);
  step("its no-op is committed: the change is taken as entry 3 of term 2");
  agree(node, {2});
  const patina::raft::Proposed proposed = ask(node, with_learners(voters_up_to(3), {4}));
  CHECK(proposed.first == Index{3});
  CHECK(proposed.last == Index{3});
  CHECK(proposed.term == Term{2});
  step("ask for another learner before that entry is committed");
  CHECK(ask(node, with_learners(voters_up_to(3), {4, 5})).refusal == Refusal::busy);
  step("a command replaces a follower's entries 1 to 4, of which the last was a configuration");
  Solo other = Solo::with(1, 3, changing(), 1, raft::log(1, {1, 1, 1}));
  other.receive(append(2, 1, {3, 1}, {configured(4, 1, with_learners(voters_up_to(3), {4}))}));
  other.receive(append(3, 2, {}, raft::log(1, {2})));
  step("it is elected and commits its no-op, so a change has nothing to wait for");
  other.become_leader();
  agree(other, {2});
  CHECK(ask(other, with_learners(voters_up_to(3), {5})).refusal == Refusal::none);
  step("a snapshot of entry 2 replaces a log with a configuration at entry 5; then the node leads");
  Solo third = Solo::with(1, 3, changing(), 1, raft::log(1, {1, 1, 1, 1}));
  third.receive(append(2, 1, {4, 1}, {configured(5, 1, with_learners(voters_up_to(3), {4}))}));
  third.receive(install(3, 2, snapshot({2, 2}, voters_up_to(3), "state")));
  third.become_leader();
  agree(third, {2});
  CHECK(ask(third, with_learners(voters_up_to(3), {5})).refusal == Refusal::none);
}

TEST_CASE(
    "3f.33 A new peer's first message is the configuration entry, and old peers keep their "
    "progress",
    "[3f.33]") {
  Solo node = changing_leader(3);
  node.propose("x");
  agree(node, {2, 3});
  step("entries 1 and 2 are acknowledged; entry 3 adds the learner 4");
  REQUIRE(ask(node, with_learners(voters_up_to(3), {4})).is_taken());
  node.expect_confirmed(2, 2);
  node.expect_confirmed(4, 0);
  const std::vector<Message> sent = node.sent_to(4);
  REQUIRE_FALSE(sent.empty());
  CHECK(sent[0].log_index == Index{2});
  CHECK(sent[0].entries.size() == 1);
}

TEST_CASE(
    "3f.34 A new peer counts as heard just now, so check-quorum does not depose the leader that "
    "adds it",
    "[3f.34]") {
  Solo node = changing_leader(3);
  for (int tick = 0; tick < 25; ++tick) {
    node.tick();
    agree(node, {2, 3});
  }
  step("after 25 ticks the voters change to 1 4 5, and nodes 4 and 5 are slow to answer");
  REQUIRE(ask(node, voters({1, 4, 5})).is_taken());
  node.tick(node.config().election_ticks_min - 1);
  CHECK(node.role() == Role::leader);
}

TEST_CASE(
    "3f.35 The entry that ends a change commits at once what the smaller majority already has",
    "[3f.35]") {
  Solo node = changing_leader(4);
  step(
      "the voters change from 1 2 3 4 to 1 2 3 by entry 2; entry 3 is a command, which node 2 has");
  REQUIRE(ask(node, voters_up_to(3)).is_taken());
  node.propose("x");
  agree(node, {2});
  step("node 3 has entry 2, which ends the change; the leader's disk is slow from now on");
  node.is_written_at_once = false;
  node.receive(accept(3, 1, 2));
  REQUIRE(node.status().configuration == voters_up_to(3));
  CHECK(node.glance().commit == Index{3});
}

TEST_CASE(
    "3f.36 Each membership of a node has its own session, and a node that stays keeps its session",
    "[3f.36]") {
  Solo node = changing_leader(3);
  const auto session_of = [&node](std::uint64_t peer) {
    node.tick();
    const std::vector<Message> sent = node.sent_to(peer);
    REQUIRE_FALSE(sent.empty());
    return sent.back().session;
  };
  const std::uint64_t staying = session_of(2);
  std::vector<std::uint64_t> sessions;
  for (int times = 1; times <= 3; ++times) {
    step("within one term, node 4 becomes a learner for time number " + std::to_string(times));
    REQUIRE(ask(node, with_learners(voters_up_to(3), {4})).is_taken());
    agree(node, {2});
    const std::uint64_t session = session_of(4);
    for (const std::uint64_t earlier : sessions) CHECK(session != earlier);
    sessions.push_back(session);
    CHECK(session_of(2) == staying);
    REQUIRE(ask(node, voters_up_to(3)).is_taken());
    agree(node, {2});
  }
}

TEST_CASE("3f.41 Peers stay in ascending order when a node with a low id joins", "[3f.41]") {
  Config config = changing_leader(3).config();
  config.configuration = voters({1, 3, 5});
  Solo node(config);
  node.become_leader();
  agree(node, {3, 5});
  step("the leader of 1 3 5 adds the learner 2");
  REQUIRE(ask(node, with_learners(config.configuration, {2})).is_taken());
  std::vector<NodeId> peers;
  for (const patina::raft::PeerStatus& peer : node.status().peers) peers.push_back(peer.id);
  CHECK(peers == voters({2, 3, 5}).voters);
}
