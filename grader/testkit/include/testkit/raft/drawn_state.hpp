// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DrawnState holds the State of node 1, without a Raft object around it, for the generated test of
// Readies (3c). Its operations change the State as the code of other tasks would. They also track
// what the next Ready must write, and what is already on disk.
//
// This header is compiled only into test programs, because it calls the learner's rules.
// Thread rule: one thread.
#pragma once

#include <patina/raft/raft.hpp>
#include <testkit/check.hpp>
#include <testkit/raft/drawn_members.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace testkit::raft {

struct DrawnState {
  struct Out {
    Term term;
    Index last;  // the last of the Ready's entries that is still in the log
    bool is_replaced = false;
  };

  std::unique_ptr<patina::raft::State> state;
  HardState handed;
  Term durable_term;
  // The last index up to which the log still has the entries that earlier Readies asked to write.
  Index handed_last;
  Index durable;
  Index committed;  // the last committed index that a Ready has handed out
  patina::raft::SnapshotPtr new_snapshot;
  bool is_install = false;
  std::optional<Out> out;
  std::uint64_t readies = 0;

  HardState hard_state() const {
    return {state->current_term, state->voted_for, state->commit_index};
  }

  void start(Dice& dice) {
    const Config config{.id = NodeId{1},
                        .configuration = draw_members(dice, 4),
                        .features = patina::raft::features_up_to('c')};
    state = std::make_unique<patina::raft::State>(config);
    const std::uint64_t base = dice.size(5);
    if (base > 0) state->snapshot = snapshot({base, 1}, config.configuration, "");
    if (base > 0) state->log.reset(Index{base}, Term{1});
    for (const Entry& each : log(base + 1, std::vector<std::uint64_t>(dice.size(5), 1)))
      state->log.append(each);
    state->log.mark_written();
    handed_last = state->log.last();
    durable = handed_last;
    committed = Index{base};
    state->handed_index = committed;
    state->commit_index = committed + dice.size(state->log.size());
    state->current_term = Term{1};
    durable_term = Term{1};
    handed = hard_state();
    new_snapshot = nullptr;
    is_install = false;
    out.reset();
    readies = 0;
    step("node 1 of " + text_of(config.configuration) + numbered(" starts with base ", base) +
         ", commit " + to_string(handed.commit) + " and last " + to_string(durable));
    state->persistence.begin(handed, durable);
    restart_election_timer(*state);
  }

  void restart(Dice& dice) {
    if (dice.one_in(3)) start(dice);
  }

  void follow_new_term() { become_follower(*state, state->current_term + 1, NodeId{9}); }

  void keep_up_to(Index last) {
    handed_last = std::min(handed_last, last);
    durable = std::min(durable, last);
    if (!out || out->last <= last) return;
    out->last = last;
    out->is_replaced = true;
  }

  void append(Dice& dice) {
    if (state->role == Role::candidate) follow_new_term();
    const std::size_t count = 1 + dice.size(3);
    step("append after " + to_string(state->log.last()) + numbered(", entries: ", count));
    for (std::size_t i = 0; i < count; ++i)
      append_to_log(*state, {state->log.last() + 1, state->current_term, Bytes("x")});
  }

  void replace(Dice& dice) {
    const Index kept = state->log.last() - dice.size(state->log.last() - state->commit_index);
    follow_new_term();
    step("the leader of term " + to_string(state->current_term) + " keeps entries up to " +
         to_string(kept));
    if (kept < state->log.last()) truncate_log(*state, kept + 1);
    keep_up_to(kept);
    append(dice);
  }

  void acknowledge(patina::raft::Peer& peer, Index index) {
    peer.match_index = std::max(peer.match_index, index);
    peer.next_index = std::max(peer.next_index, index + 1);
  }

  void commit(Dice& dice) {
    if (state->role == Role::follower) {
      state->commit_index =
          state->commit_index + dice.size(state->log.last() - state->commit_index);
      return step("the leader has committed up to " + to_string(state->commit_index));
    }
    if (state->peers.empty()) return;
    patina::raft::Peer& peer = state->peers[dice.below(state->peers.size())];
    step("node " + to_string(peer.id) + " confirms all entries");
    acknowledge(peer, state->log.last());
    advance_commit(*state);
  }

  void put_snapshot(LastEntry last) {
    new_snapshot = snapshot({last.index.value(), last.term.value()}, state->configuration, "");
    state->snapshot = new_snapshot;
    state->persistence.snapshot = new_snapshot;
  }

  void compact(Dice& dice) {
    const Index base = state->log.base().index;
    if (committed <= base) return;
    const Index index = committed - dice.size(committed - base - 1);
    step("all peers have entry " + to_string(index) + ", and the log is compacted up to it");
    for (patina::raft::Peer& peer : state->peers) acknowledge(peer, index);
    state->applied_index = committed;
    put_snapshot({index, state->log.known_term(index)});
    state->log.compact_to(index);
  }

  void install(Dice& dice) {
    if (!dice.one_in(2)) return;
    follow_new_term();
    const Index index = state->commit_index + 1 + dice.size(8);
    step("a leader's snapshot of entry " + to_string(index) + " replaces the log");
    put_snapshot({index, state->current_term});
    state->log.reset(index, state->current_term);
    state->persistence.is_install = true;
    state->commit_index = index;
    state->handed_index = index;
    keep_up_to(index);
    handed_last = index;
    committed = index;
    is_install = true;
  }
};

}  // namespace testkit::raft
