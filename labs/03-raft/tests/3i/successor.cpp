// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: a transfer while the configuration changes, on a State.
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>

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
  for (const bool stays_as_learner : {true, false}) {
    State state = joint_leader();
    step("the voters change from 1 2 3 to 1 2; hand over to node 3");
    REQUIRE(request_transfer(state, NodeId{3}).refusal == patina::raft::Refusal::none);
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
