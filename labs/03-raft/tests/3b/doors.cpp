// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: the rules change the log only through doors.hpp, so that 3f and 3g see every change.
#include <testkit/catch.hpp>
#include <testkit/raft/messages.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::State;

static State state_in_term_2(std::uint64_t voter_count) {
  State state({.id = NodeId{1},
               .configuration = voters_up_to(voter_count),
               .features = patina::raft::features_up_to('b')});
  state.current_term = Term{2};
  return state;
}

TEST_CASE("3b.75 A follower changes its log with append_to_log and truncate_log", "[3b.75]") {
  State state = state_in_term_2(3);
  state.leader = NodeId{2};
  step("the leader sends two entries of term 1");
  patina::raft::on_append_entries(state, append(2, 2, {0, 0}, log(1, {1, 1})));
  REQUIRE(state.log.last() == Index{2});
  check(state.door_calls.appends >= 2, "append_to_log is called for each new entry");
  step("the leader sends entry 2 of term 2, which conflicts");
  patina::raft::on_append_entries(state, append(2, 2, {1, 1}, log(2, {2})));
  REQUIRE(state.log.matches(Index{2}, Term{2}));
  check(state.door_calls.truncations > 0, "truncate_log removes the conflicting entry");
  check(state.door_calls.appends >= 3, "append_to_log is called for the entry that replaces it");
}

TEST_CASE("3b.76 A leader appends its no-op and its commands with append_to_log", "[3b.76]") {
  State state = state_in_term_2(1);
  state.role = Role::leader;
  state.leader = state.id();
  step("the only voter begins to lead");
  patina::raft::begin_leadership(state);
  REQUIRE(state.log.last() == Index{1});
  check(state.door_calls.appends >= 1, "append_to_log is called for the no-op");
  step("it takes two commands");
  patina::raft::append_commands(state, std::vector{Bytes("x"), Bytes("y")});
  REQUIRE(state.log.last() == Index{3});
  check(state.door_calls.appends >= 3, "append_to_log is called for each command");
}
