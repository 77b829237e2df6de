// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One execution of a store without time: nothing happens but the steps that are taken.
//
// Invariant: every list of steps is an execution that design.hpp and host.hpp allow, because a step
// that is impossible is skipped. Neither the adversary nor the shrinker can wrong a right design.
// A crashed node restarts at once: to be down is the same as to take no step.
// Thread rule: one thread.
#pragma once

#include "walk_clients.hpp"
#include "walk_node.hpp"

namespace testkit::store {

class Walk {
 public:
  Walk(sim::Run& run, std::uint32_t nodes);
  Walk(const Walk&) = delete;
  Walk& operator=(const Walk&) = delete;

  void take(const WalkStep& step);

  std::uint32_t nodes() const { return nodes_; }
  WalkNode& node(sim::ActorId id) const;
  const WalkClients& clients() const { return clients_; }
  const std::vector<WalkMessage>& messages() const { return network_.messages(); }
  std::uint32_t starts(sim::ActorId id) const { return starts_[id]; }  // so far, of a node
  std::uint64_t effort() const;  // the events, and an equivalent for ticks and restarts

 private:
  bool is_possible(const WalkStep& step) const;
  void perform(const WalkStep& step);
  void deliver_message(const WalkMessage& message);
  void fire_timers(const WalkStep& step);
  void bring_up(sim::ActorId id);
  void settle(sim::ActorId id);

  sim::World& world_;
  const std::uint32_t nodes_;
  WalkNetwork network_;
  WalkClients clients_;
  std::vector<std::uint32_t> starts_;  // by id
  std::uint64_t further_effort_ = 0;
  std::size_t delivered_bytes_ = 0;
};

}  // namespace testkit::store
