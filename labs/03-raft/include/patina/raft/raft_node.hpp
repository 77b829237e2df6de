// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The class Raft: a Node with the state of Figure 2 of the paper. What its inputs do is in
// raft.hpp, which is the file to include, and what its host takes out in raft_ready.hpp.
//
// Thread rule: one thread.
#pragma once

#include <patina/raft/invariants.hpp>
#include <patina/raft/node.hpp>
#include <patina/raft/state.hpp>

#include <cstdint>
#include <span>

namespace patina::raft {

class Raft final : public Node {
 public:
  // A node as it comes up: with what its store gave back, or with nothing.
  explicit Raft(const Config& config, const Restored& restored = {});

  void tick() override;
  void step(const Message& message) override;
  Proposed propose(std::span<const Bytes> commands) override;
  void read_index(std::uint64_t context) override;
  Proposed change(const Configuration& configuration) override;
  Proposed transfer(NodeId to) override;
  bool has_ready() const override;
  Ready ready() override;
  void ready_into(Ready& used) override;
  void persisted(std::uint64_t number) override;
  void applied(Index index) override;
  void compact(Index index, Bytes data) override;
  const Entry& entry(Index index) const override { return state_.log.at(index); }
  std::span<const Entry> entries(IndexRange range) const override { return state_.log.run(range); }
  Status status() const override;
  Glance glance() const override {
    return {state_.role,         state_.current_term,  state_.voted_for,  state_.leader,
            state_.commit_index, state_.applied_index, state_.log.base(), state_.log.last_entry()};
  }
  // For pictures: how long it has waited for a leader, and how long it will wait in all.
  Ticks election_elapsed_ticks() const { return state_.election_elapsed_ticks; }
  Ticks election_timeout_ticks() const { return state_.election_timeout_ticks; }

 private:
  void dispatch(const Message& message);
  void note_leader(const Message& message);
  void on_response(const Message& message);
  void install(const Message& message);
  void settle();
  Ready ready_without_disk();

  State state_;
  Invariants invariants_;
  std::uint64_t ready_out_ = 0;  // the newest Ready that is being written; 0: none
  Index settled_commit_;         // commit_index when the rules that follow from it were last called
};

}  // namespace patina::raft
