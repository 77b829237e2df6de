// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: where a leader relies on later tasks: for a peer that needs compacted entries, and for what
// its own disk has.
#include <testkit/catch.hpp>
#include <testkit/raft/messages.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/raft/raft.hpp>

#include <algorithm>
#include <utility>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::State;

namespace {

// Node 1 leads term 2, and has sent its entries 1 to 6 to node 2, which has not answered.
State leader_of_six_entries() {
  Features features = patina::raft::features_up_to('b');
  features.snapshots = true;
  State state({.id = NodeId{1}, .configuration = voters_up_to(3), .features = features});
  state.current_term = Term{2};
  state.role = Role::leader;
  state.leader = NodeId{1};
  for (const Entry& each : log(1, {1, 1, 1, 2, 2, 2})) state.log.append(each);
  state.commit_index = state.handed_index = state.applied_index = Index{6};
  state.peers.resize(2);
  state.peers[0].id = NodeId{2};
  state.peers[1].id = NodeId{3};
  state.peers[0].next_index = state.peers[1].next_index = Index{7};
  state.peers[1].match_index = Index{6};
  return state;
}

void compact(State& state, std::uint64_t index) {
  step(numbered("the leader compacts its log up to entry ", index));
  const Term term = state.log.known_term(Index{index});
  state.snapshot = snapshot({index, term.value()}, state.configuration, "state");
  state.log.compact_to(Index{index});
}

void refuse_heartbeat(State& state, std::uint64_t needed) {
  step(numbered("node 2 refuses a heartbeat, and needs the entries from ", needed));
  patina::raft::on_append_response(state, refuse(2, 2, 6, {needed, 0}));
}

// Runs `act`, and returns true iff it ends at a stub of this later task.
bool reaches_stub_of(std::string_view later_task, const std::function<void()>& act) {
  static std::string_view expected_task;
  static bool has_reached_stub = false;
  static patina::base::Hooks usual;
  expected_task = later_task;
  has_reached_stub = false;
  usual = patina::base::hooks;
  patina::base::hooks.not_implemented = [](std::string_view task, std::string_view what,
                                           const std::source_location& where) {
    has_reached_stub = task == expected_task;
    if (!has_reached_stub && usual.not_implemented != nullptr)
      usual.not_implemented(task, what, where);
  };
  const struct Restore {
    ~Restore() { patina::base::hooks = usual; }
  } restore{};
  try {
    act();
  } catch (const patina::not_implemented_error&) {
    if (!has_reached_stub) throw;
  }
  return has_reached_stub;
}

// Returns true iff `act` calls send_snapshot. That function belongs to task 3d, so it may still be
// a stub. Calling the stub counts too.
bool calls_send_snapshot(State& state, const std::function<void()>& act) {
  return reaches_stub_of("3d", act) ||
         std::ranges::count(state.outbox.now, MessageType::install_snapshot, &Message::type) > 0;
}

// The contract: a leader has its entries "up to committable_index() of doors.hpp". Here nothing is
// on disk, but task 3c decides that, and it may be unfinished or wrong.
void check_commit_before_disk(std::uint64_t voter_count) {
  State state({.id = NodeId{1},
               .configuration = voters_up_to(voter_count),
               .features = patina::raft::features_up_to('c')});
  state.current_term = Term{1};
  state.role = Role::leader;
  state.leader = NodeId{1};
  state.peers.resize(voter_count - 1);
  for (std::size_t i = 0; i < state.peers.size(); ++i) state.peers[i].id = NodeId{i + 2};
  reaches_stub_of("3c", [&] { state.persistence.begin({Term{1}, NodeId{1}, Index{}}, Index{}); });
  step_about("raft.leader-writes-in-parallel",
             numbered("a leader's no-op and a command are not on its disk; voters: ", voter_count));
  const Bytes command("x");
  reaches_stub_of("3c", [&] { patina::raft::begin_leadership(state); });
  reaches_stub_of("3c", [&] { patina::raft::append_commands(state, {&command, 1}); });
  if (voter_count > 1) {
    step_about("raft.leader-writes-in-parallel", "node 2 acknowledges the no-op");
    reaches_stub_of("3c", [&] { patina::raft::on_append_response(state, accept(2, 1, 1)); });
  }
  Index committable;
  reaches_stub_of("3c", [&] { committable = patina::raft::committable_index(state); });
  REQUIRE(state.commit_index <= committable);
}

}  // namespace

// The contract: "If the entry at next_index is compacted away, the peer needs a snapshot:
// send_snapshot (3d)."
TEST_CASE(
    "3b.73 A peer needs a snapshot for compacted entries, and a leader counts only its durable "
    "ones",
    "[3b.73]") {
  check_cases(100, [](Dice& dice) {
    State state = leader_of_six_entries();
    const std::uint64_t base = 1 + dice.below(6);
    const std::uint64_t needed = 1 + dice.below(6);
    const bool is_probe_out = dice.one_in(2);
    const bool sends_snapshot = calls_send_snapshot(state, [&] {
      if (is_probe_out) refuse_heartbeat(state, needed);
      compact(state, base);
      if (!is_probe_out) refuse_heartbeat(state, needed);
      step("a heartbeat is due");
      patina::raft::replicate(state, state.peers[0], true);
    });
    REQUIRE(sends_snapshot == (needed <= base));
  });
  if (broken_rules() > 0) return;
  for (const std::uint64_t voter_count : {1, 3}) check_commit_before_disk(voter_count);
}
