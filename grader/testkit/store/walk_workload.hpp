// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the requests of a walk, so that a lost or a repeated write shows in an answer.
// Thread rule: one thread.
#pragma once

#include "walk.hpp"
#include "walk_plan.hpp"

namespace testkit::store {

class WalkWorkload {
 public:
  WalkWorkload(const Walk& walk, Dice& dice, const WalkWeights& weights);

  sim::ActorId any_client();
  // Returns a step that sends a random request, or a retry if the client has an open cas.
  WalkStep request(sim::ActorId client, sim::ActorId node, bool has_to_write = false);
  // Returns gets for the most recently answered keys, one for each client without an open cas.
  std::vector<WalkStep> audit(sim::ActorId node) const;

  void note_reply(const Request& request);

 private:
  std::uint32_t key_to_read();
  std::uint32_t key_to_write();

  const Walk& walk_;
  Dice& dice_;
  const WalkWeights& weights_;
  std::uint32_t newest_key_ = 0;
  std::vector<std::uint32_t> answered_keys_;  // without duplicates; the most recent is at the back
};

}  // namespace testkit::store
