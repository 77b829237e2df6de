// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The network of a walk keeps every message that was ever sent. A message counts as lost if no step
// delivers it.
//
// A message is identified by the number of the step that sent it, its receiver, and its position
// among that step's messages to the receiver. These stay the same when the shrinker removes other
// steps.
// Thread rule: one thread.
#pragma once

#include <testkit/sim.hpp>

#include <array>

#include "walk_step.hpp"

namespace testkit::store {

struct WalkMessage {
  std::uint64_t id = 0;  // 1, 2, ...
  sim::ActorId from = 0;
  sim::ActorId to = 0;
  sim::PayloadPtr payload;
  WalkStep delivery;
};

class WalkNetwork {
 public:
  explicit WalkNetwork(sim::World& world) : world_(world) {}

  void begin_step(std::uint32_t number);
  const WalkMessage& send(sim::ActorId from, sim::ActorId to, sim::PayloadPtr payload);
  void deliver(WalkMessage message);

  const WalkMessage* find(const WalkStep& delivery) const;  // null: it was not sent
  const std::vector<WalkMessage>& messages() const { return messages_; }

 private:
  sim::World& world_;
  std::vector<WalkMessage> messages_;
  std::uint32_t step_ = 0;
  std::array<std::uint32_t, 16> sent_to_{};  // how many messages each actor was sent in this step
};

}  // namespace testkit::store
