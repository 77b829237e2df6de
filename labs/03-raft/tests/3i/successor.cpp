// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: a transfer and a lease while the configuration changes.
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>
#include <utility>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::no_node;
using patina::raft::State;

namespace {

// Node 1 leads, while the voters change from 1 2 3 to 1 2. No peer has acknowledged an entry.
State joint_leader() {
  Config config = leasing_config(2);
  config.configuration.old_voters = voters_up_to(3).voters;
  State state(config);
  state.current_term = Term{1};
  state.role = Role::leader;
  state.leader = state.id();
  state.persistence.begin({Term{1}, state.id(), Index{}}, Index{});
  leadership_began(state);
  return state;
}

}  // namespace

TEST_CASE(
    "3i.30 An old voter may be the successor, and the transfer ends when it is no longer a voter",
    "[3i.30]") {
  for (const auto& [stays_as_learner, is_told] :
       {std::pair{true, false}, {false, false}, {true, true}, {false, true}}) {
    State state = joint_leader();
    step("the voters change from 1 2 3 to 1 2; hand over to node 3");
    REQUIRE(request_transfer(state, NodeId{3}).refusal == patina::raft::Refusal::none);
    if (is_told) {
      step("node 3 has the whole log, so it is sent timeout_now");
      state.peer(NodeId{3})->match_index = state.log.last();
      state.peer(NodeId{3})->next_index = state.log.last() + 1;
    }
    go_on_with_transfer(state);
    REQUIRE(state.transfer_to == NodeId{3});
    step(stays_as_learner ? "the change ends, and node 3 is a learner"
                          : "the change ends, and node 3 is no peer");
    state.configuration.old_voters.clear();
    if (stays_as_learner) state.configuration.learners = {NodeId{3}};
    if (!stays_as_learner) state.peers.pop_back();
    go_on_with_transfer(state);
    REQUIRE(state.transfer_to == no_node);
  }
}

TEST_CASE(
    "3i.31 A lease needs both majorities of a joint configuration; learners and a removed leader "
    "do not count",
    "[3i.31]") {
  Config config = leasing_config(1);
  config.configuration.old_voters = voters_up_to(3).voters;
  config.configuration.learners = voters({4, 5}).voters;
  Solo node = leasing_leader(config);
  step("the voters change from 1 2 3 to 1 alone; the lease runs out, and only learners answer");
  node.tick(lease_of(node));
  answer_all(node, 4, 5);
  CHECK(!reads_at_once(node));
  step("an old voter answers");
  answer_all(node, 3, 3);
  CHECK(reads_at_once(node));
  for (const Configuration& remaining : {voters({2}), voters({2, 3})}) {
    step("node 1 still leads, without a lease, in: " + std::string(remaining.encode().view()));
    State state = joint_leader();
    state.commit_index = state.handed_index = state.applied_index = state.log.last();
    state.configuration = remaining;
    state.peers.resize(remaining.voters.size());
    ++state.now;
    broadcast_heartbeat(state);
    for (patina::raft::Peer& peer : state.peers) {
      REQUIRE_FALSE(read_by_lease(state, 1));
      step("node " + to_string(peer.id) + " echoes a heartbeat");
      peer.heard_at = state.now;
      peer.round_heard = state.round;
      on_lease_round_heard(state);
    }
    REQUIRE(read_by_lease(state, 1));
  }
}
