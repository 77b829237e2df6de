// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The subject of all tests of lab 03: a node, made of the code under judgement. The testkit knows
// no learner's type and asks for them here, and in surroundings.cpp.
#include <patina/raft/raft.hpp>
#include <testkit/raft/bare_node_of.hpp>
#include <testkit/raft/replica.hpp>
#include <testkit/raft/stepping_down.hpp>

#include <memory>

namespace testkit::raft {

std::unique_ptr<Node> make_node(const Config& config, const Restored& restored) {
  return std::make_unique<patina::raft::Raft>(config, restored);
}

std::unique_ptr<BareNode> make_bare_node(const Config& config, const Restored& restored) {
  return std::make_unique<bare::BareNodeOf>(config, restored);
}

patina::raft::Ticks wait_after_stepping_down(const Config& config,
                                             patina::raft::Ticks election_ticks) {
  using patina::raft::Role;
  patina::raft::State state(config);
  const auto tick = [&] {
    ++state.now;
    tick_timers(state);
  };
  restart_election_timer(state);
  start_election(state);
  while (state.now < election_ticks) tick();
  for (const auto voter : state.configuration.everyone()) {
    patina::raft::Message vote;
    vote.type = patina::raft::MessageType::vote_response;
    vote.from = voter;
    vote.to = state.id();
    vote.term = state.current_term;
    vote.is_granted = true;
    if (voter != state.id() && state.role == Role::candidate) on_vote_response(state, vote);
  }
  become_follower(state, state.current_term, patina::raft::no_node);
  while (state.role == Role::follower && state.now < election_ticks + 100) tick();
  return state.now - election_ticks;
}

}  // namespace testkit::raft
