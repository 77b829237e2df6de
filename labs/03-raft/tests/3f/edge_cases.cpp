// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: membership changes with a single voter and with silent peers, and the cost of tracking the
// configuration.
#include <testkit/catch.hpp>
#include <testkit/raft/counted_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/rule.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3f.42 A single voter adds learners alone, but needs a learner that it promotes",
          "[3f.42]") {
  Solo node =
      settled_leader({.id = NodeId{1}, .configuration = voters({1}), .features = changing()});
  step("the only voter adds the learners 2 and 3, which are silent");
  REQUIRE(ask(node, with_learners(voters({1}), {2, 3})).is_taken());
  REQUIRE(commit_of(node) == 2);
  step("node 2 is to become a voter, and only node 3 answers");
  const Configuration promoted = with_learners(voters({1, 2}), {3});
  REQUIRE(ask(node, promoted).is_taken());
  agree(node, {3});
  REQUIRE(node.status().configuration.is_joint());
  step("node 2 answers");
  agree(node, {2});
  CHECK(node.status().configuration == promoted);
}

TEST_CASE("3f.43 A change keeps all that is known of the peers that stay, including heard_at",
          "[3f.43]") {
  patina::raft::State state(
      {.id = NodeId{1}, .configuration = voters({1, 2}), .features = changing()});
  patina::raft::on_configuration_restored(state);
  patina::raft::start_election(state);
  patina::raft::on_vote_response(state, vote(2, 1));
  step("node 2 was last heard at tick 0; at tick 7 the leader adds a learner");
  state.now = 7;
  patina::raft::append_to_log(state, configured(2, 1, with_learners(voters({1, 2}), {3})));
  REQUIRE(state.peer(NodeId{2}) != nullptr);
  CHECK(state.peer(NodeId{2})->heard_at == 0);
  step_about("raft.peers-follow", "the new learner, node 3, is a peer at once");
  REQUIRE(state.peer(NodeId{3}) != nullptr);
  patina::raft::Peer& before = *state.peer(NodeId{3});
  before.is_probing = before.is_confirmed = true;
  before.round_heard = state.round;
  before.match_index = Index{1};
  before.next_index = Index{2};
  const std::uint64_t round = before.round_heard;
  const std::uint64_t session = before.session;
  for (const Configuration& next :
       {joint({1, 2}, {1, 3}), voters({1, 3}), with_learners(joint({1, 3}, {1, 4}), {3}),
        with_learners(voters({1, 4}), {3})}) {
    step_about("raft.progress", "node 3 stays a peer in: " + std::string(next.encode().view()));
    ++state.now;
    state.commit_index = state.log.last();
    patina::raft::append_to_log(state, configured(state.log.last().value() + 1, 1, next));
    const patina::raft::Peer* const peer = state.peer(NodeId{3});
    REQUIRE(peer != nullptr);
    REQUIRE(peer->match_index == Index{1});
    REQUIRE(peer->next_index == Index{2});
    REQUIRE(peer->is_probing);
    REQUIRE(peer->is_confirmed);
    REQUIRE(peer->round_heard == round);
    REQUIRE(peer->session == session);
    REQUIRE(peer->heard_at == 7);
  }
}

TEST_CASE("3f.45 Removing or committing a command costs no search for a configuration", "[3f.45]") {
  check_work([](Meter& meter) {
    Solo node = counted_node(changing());
    const std::uint64_t size = meter.size();
    node.receive(append(2, 1, {}, log(1, std::vector<std::uint64_t>(size + 1, 1))));
    meter.each("replace the last entry", [&](std::uint64_t i) {
      node->step(to_node(node, append(2, i + 2, {size, 1}, log(size + 1, {i + 2}))));
    });
    node.become_leader();
    agree(node, {2, 3});
    meter.each("commit a command", [&](int) {
      forget(node);
      node.propose("x");
      agree(node, {2, 3});
    });
  });
  check_work([](Meter& meter) {
    Solo node = counted_node(changing());
    const std::uint64_t size = meter.size();
    node.receive(append(2, 1, {}, {configured(1, 1, with_learners(voters_up_to(3), {4}))}));
    node.receive(append(2, 1, {1, 1}, log(2, std::vector<std::uint64_t>(size, 1))));
    std::uint64_t term = 1;
    const auto replace = [&](int) {
      ++term;
      node->step(to_node(node, append(2, term, {size, 1}, log(size + 1, {term}))));
    };
    meter.each("replace the last entry, long after an uncommitted configuration", replace);
    node->step(to_node(node, append(2, term, {1, 1}, {}, 1)));
    meter.each("replace the last entry, long after a committed configuration", replace);
  });
}
