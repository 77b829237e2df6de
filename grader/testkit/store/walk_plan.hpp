// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the adversary draws for a whole walk, and for each of its phases.
//
// In a phase a group of nodes hear each other, and one of them, the favourite, is urged to serve
// requests. The phase ends at its goal, which is a moment at which protocols are fragile.
// Thread rule: one thread.
#pragma once

#include <testkit/sim.hpp>

#include "dice.hpp"
#include "walk_odds.hpp"

namespace testkit::store {

// Most faults are off in a walk, since one fault hides another (Groce et al., "Swarm testing").
struct WalkWeights {
  std::uint64_t effort = 0;  // at which the walk ends
  std::uint32_t clients = 0;
  std::uint32_t window = 0;       // any of so many messages may arrive next
  std::uint32_t replies_max = 0;  // that a phase waits for

  // The rest are percentages. Of requests, and of writes:
  std::uint32_t get = 0;
  std::uint32_t cas = 0;
  std::uint32_t new_key = 0;
  // Of messages:
  std::uint32_t delay = 0;
  std::uint32_t duplicate = 0;
  // Of steps:
  std::uint32_t hurry = 0;  // the favourite is urged while messages are still in flight
  std::uint32_t old_message = 0;
  std::uint32_t stray_timer = 0;
  std::uint32_t stray_request = 0;
  std::uint32_t stray_crash = 0;
  // Of steps in which a node sends to another:
  std::uint32_t crash_after_send = 0;  // what it has said may not be on its disk yet
  // Of broadcasts, while links are stalled:
  std::uint32_t new_quorum = 0;  // it reaches a node that has missed the round before it
  // Of a group's members, when its phase begins:
  std::uint32_t crash = 0;
  std::uint32_t crash_at_sync = 0;
  // Of goals that are reached:
  std::uint32_t echo = 0;  // the node gets its recent messages again
  // Of phases:
  std::uint32_t minority = 0;
  std::uint32_t requests = 0;
  std::uint32_t cut_off = 0;  // its goal is a proposal or a broadcast
  std::uint32_t stall = 0;    // it ends with a node's links stalled, unless some still are
  std::uint32_t backlog = 0;  // it begins with the messages that were held back
};

enum class WalkGoal : std::uint8_t {
  replies,    // a client has just been answered
  proposal,   // the value of a write has just left a node
  broadcast,  // a node has heard something, such as a vote, and now addresses all others
  answer,     // a node has answered the favourite, which does not know it yet
};

struct WalkPhase {
  sim::ActorId favourite = 1;
  NodeSet group;
  NodeSet shunned;         // set at its end: a minority that the next phase leaves out
  sim::ActorId rival = 0;  // a node that was cut off earlier, and may come back
  WalkGoal goal = WalkGoal::replies;
  bool ends_in_stall = false;  // otherwise the node that reaches the goal is cut off
  bool has_requests = true;
  std::uint32_t replies = 1;       // so many end it, whatever its goal is
  std::uint32_t timeouts_max = 8;  // without a reply
  std::uint32_t steps_max = 0;
};

WalkWeights draw_weights(Dice& dice, bool has_cas);
WalkWeights draw_restart_weights(Dice& dice, bool has_cas);  // for walk_restarts.hpp
WalkPhase draw_phase(Dice& dice, const WalkWeights& weights, std::uint32_t nodes,
                     const WalkPhase& last, bool has_stalled_links);
WalkPhase draw_last_phase(Dice& dice, std::uint32_t nodes, const WalkPhase& last);

}  // namespace testkit::store
