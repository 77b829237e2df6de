// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A walk is one execution of a store in which time plays no part. Nothing happens except the steps
// that the caller takes, such as delivering a message, firing a timer or crashing a node.
//
// Invariant: every list of steps is an execution that design.hpp and host.hpp allow, because an
// impossible step is skipped. So neither the adversary nor the shrinker can make a correct design
// fail. A crashed node restarts at once, because being down is the same as taking no steps.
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
  // Returns how often the node has started so far.
  std::uint32_t starts(sim::ActorId id) const { return starts_[id]; }
  // Returns the cost of the walk so far: the number of events, plus a charge for ticks and
  // restarts.
  std::uint64_t effort() const;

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
