// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_network.hpp"

namespace testkit::store {

void WalkNetwork::begin_step(std::uint32_t number) {
  step_ = number;
  sent_to_ = {};
}

const WalkMessage& WalkNetwork::send(sim::ActorId from, sim::ActorId to, sim::PayloadPtr payload) {
  const std::uint64_t id = messages_.size() + 1;
  world_.perform({.kind = sim::EventKind::send,
                  .actor = from,
                  .other = to,
                  .message = id,
                  .payload = &payload});
  const WalkStep delivery{WalkStep::Kind::deliver, to, sent_to_[to]++, step_};
  messages_.push_back({id, from, to, std::move(payload), delivery});
  return messages_.back();
}

// The message is taken by value, because the receiver may send messages, which can reallocate
// messages_.
void WalkNetwork::deliver(WalkMessage message) {
  world_.perform({.kind = sim::EventKind::deliver,
                  .actor = message.to,
                  .other = message.from,
                  .message = message.id,
                  .payload = &message.payload},
                 [&] { world_.actor(message.to)->receive(message.from, message.payload); });
}

const WalkMessage* WalkNetwork::find(const WalkStep& delivery) const {
  for (std::size_t i = messages_.size(); i-- > 0;) {
    const WalkStep& own = messages_[i].delivery;
    if (own.source == delivery.source && own.actor == delivery.actor && own.nth == delivery.nth)
      return &messages_[i];
  }
  return nullptr;
}

}  // namespace testkit::store
