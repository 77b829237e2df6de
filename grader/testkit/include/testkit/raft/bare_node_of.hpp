// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BareNodeOf implements BareNode with the learner's rules. The class Raft keeps its State private,
// so this class has its own State, and passes inputs to the rules as patina/raft/raft.hpp does. It
// supports only tasks 3a to 3e.
//
// Only labs/03-raft/tests/subject.cpp includes it.
// Thread rule: one thread.
#pragma once

#include <patina/raft/raft.hpp>
#include <testkit/raft/bare_node.hpp>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace testkit::raft::bare {

using namespace patina::raft;

class BareNodeOf final : public BareNode {
 public:
  BareNodeOf(const Config& config, const Restored& restored) : state_(config) {
    state_.current_term = restored.hard_state.term;
    state_.voted_for = restored.hard_state.vote;
    if (restored.snapshot != nullptr) {
      state_.snapshot = restored.snapshot;
      state_.configuration = restored.snapshot->configuration;
      state_.log.reset(restored.snapshot->index, restored.snapshot->term);
    }
    for (const Entry& each : restored.entries) state_.log.append(each);
    state_.log.mark_written();
    state_.handed_index = state_.log.base().index;
    state_.applied_index = state_.handed_index;
    state_.commit_index = std::max(state_.handed_index, restored.hard_state.commit);
    if (features().persistence) state_.persistence.begin(restored.hard_state, state_.log.last());
    restart_election_timer(state_);
    invariants_.check(state_);
  }

  void start_election() override {
    patina::raft::start_election(state_);
    invariants_.check(state_);
  }

  void start_pre_election() override {
    if (features().pre_vote) return patina::raft::start_pre_election(state_);
    state_.role = Role::pre_candidate;
    state_.leader = no_node;
    restart_election_timer(state_);
    // A real pre-election would leave its pre-votes in state.votes. Put some there too, so that
    // tests catch a solution that later counts them as real votes.
    state_.votes.clear();
    for (const NodeId node : state_.configuration.everyone()) state_.votes.record(node, true);
  }

  void step_down() override {
    become_follower(state_, state_.current_term, no_node);
    invariants_.check(state_);
  }

  void send_snapshot(NodeId peer) override {
    Peer& behind = *state_.peer(peer);
    behind.next_index = behind.match_index + 1;
    patina::raft::send_snapshot(state_, behind);
  }

  void use_configuration(const Configuration& configuration) override {
    state_.configuration = configuration;
    if (state_.role != Role::leader) return;
    std::vector<Peer> peers;
    for (const NodeId node : configuration.everyone()) {
      if (node == state_.id()) continue;
      Peer added;
      added.id = node;
      added.next_index = state_.log.last() + 1;
      added.heard_at = state_.now;
      const Peer* const known = state_.peer(node);
      peers.push_back(known == nullptr ? added : *known);
    }
    state_.peers.swap(peers);
    if (features().replication) advance_commit(state_);
  }

  void tick() override {
    ++state_.now;
    if (state_.role == Role::leader && features().check_quorum) check_quorum(state_);
    tick_timers(state_);
    invariants_.check(state_);
  }

  void step(const Message& message) override {
    dispatch(message);
    invariants_.check(state_);
  }

  Proposed propose(std::span<const Bytes> commands) override {
    if (state_.role != Role::leader) return refused(Refusal::not_leader);
    const Proposed proposed = append_commands(state_, commands);
    invariants_.check(state_);
    return proposed;
  }

  void read_index(std::uint64_t context) override { request_read(state_, context); }
  Proposed change(const Configuration&) override { return refused(Refusal::invalid); }
  Proposed transfer(NodeId) override { return refused(Refusal::invalid); }

  bool has_ready() const override {
    if (is_ready_out_) return false;
    if (!state_.answered_reads.empty()) return true;
    if (features().persistence) return has_work(state_);
    return !state_.outbox.now.empty() || state_.commit_index > state_.handed_index;
  }

  Ready ready() override {
    is_ready_out_ = features().persistence;
    Ready next = features().persistence ? take_ready(state_) : ready_without_disk();
    next.reads.swap(state_.answered_reads);
    return next;
  }

  void persisted(std::uint64_t number) override {
    is_ready_out_ = false;
    if (features().persistence) on_persisted(state_, number);
    invariants_.check(state_);
  }

  void applied(Index index) override {
    if (index <= state_.applied_index) return;
    state_.applied_index = index;
    if (features().reads) on_round_heard(state_);
    invariants_.check(state_);
  }

  void compact(Index index, Bytes data) override {
    if (features().snapshots) {
      compact_log(state_, index, std::move(data));
    } else if (index > state_.log.base().index) {
      state_.snapshot = std::make_shared<const Snapshot>(
          Snapshot{index, state_.log.at(index).term, state_.configuration, std::move(data)});
      state_.log.compact_to(index);
    }
    invariants_.check(state_);
  }

  const Entry& entry(Index index) const override { return state_.log.at(index); }

  Status status() const override {
    Status status;
    status.id = state_.id();
    status.role = state_.role;
    status.term = state_.current_term;
    status.vote = state_.voted_for;
    status.leader = state_.leader;
    status.commit = state_.commit_index;
    status.applied = state_.applied_index;
    status.snapshot_index = state_.log.base().index;
    status.snapshot_term = state_.log.base().term;
    status.last = state_.log.last_entry();
    status.configuration = state_.configuration;
    for (const Peer& peer : state_.peers)
      status.peers.push_back({peer.id, peer.match_index, peer.next_index});
    return status;
  }

  Glance glance() const override {
    return {state_.role,         state_.current_term,  state_.voted_for,  state_.leader,
            state_.commit_index, state_.applied_index, state_.log.base(), state_.log.last_entry()};
  }

 private:
  const Features& features() const { return state_.features(); }

  void dispatch(const Message& message) {
    using enum MessageType;
    if (message.type == pre_vote) return on_pre_vote(state_, message);
    if (message.type == pre_vote_response) return on_pre_vote_response(state_, message);
    const bool may_be_ignored = message.type == request_vote && !message.is_transfer;
    if (may_be_ignored && features().check_quorum && has_live_leader(state_)) return;
    if (!observe_term(state_, message)) return;
    if (message.type == request_vote) on_request_vote(state_, message);
    if (message.type == vote_response) on_vote_response(state_, message);
    if (message.type == append_entries || message.type == install_snapshot) on_leader(message);
    if (message.type == append_response) on_response(message);
  }

  void on_leader(const Message& message) {
    heard_from_leader(state_, message);
    state_.heard_leader_at = state_.now;
    state_.heard_round = message.round;
    if (message.type == MessageType::append_entries && features().replication)
      on_append_entries(state_, message);
    if (message.type == MessageType::install_snapshot && features().snapshots)
      on_install_snapshot(state_, message);
  }

  void on_response(const Message& message) {
    Peer* const peer = state_.peer(message.from);
    if (state_.role != Role::leader || peer == nullptr) return;
    peer->heard_at = state_.now;
    if (message.round > peer->round_heard) {
      peer->round_heard = message.round;
      if (features().reads) on_round_heard(state_);
    }
    if (!message.is_granted && message.hint_index == Index{}) return;
    if (features().replication) on_append_response(state_, message);
  }

  Ready ready_without_disk() {
    Ready next;
    next.now.swap(state_.outbox.now);
    next.committed = {state_.handed_index + 1, state_.commit_index};
    state_.handed_index = state_.commit_index;
    return next;
  }

  State state_;
  Invariants invariants_;
  bool is_ready_out_ = false;
};

}  // namespace testkit::raft::bare
