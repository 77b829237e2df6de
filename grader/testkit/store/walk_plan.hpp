// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parameters that the adversary draws at random for a whole walk, and for each of its phases.
//
// In a phase, only one group of nodes is connected. One member, the favourite, gets requests and
// timeouts to make it act. The phase ends when it reaches its goal (WalkGoal). A goal is an event
// after which a fault is likely to expose a bug, such as the sending of a proposal.
// Thread rule: one thread.
#pragma once

#include <testkit/sim.hpp>

#include "dice.hpp"
#include "walk_odds.hpp"

namespace testkit::store {

// In any one walk most kinds of fault are turned off, because one fault can hide another (Groce et
// al., "Swarm testing").
struct WalkWeights {
  std::uint64_t effort = 0;  // the walk ends when Walk::effort() reaches this
  std::uint32_t clients = 0;
  std::uint32_t window = 0;       // a delivery picks among this many of the oldest ready messages
  std::uint32_t replies_max = 0;  // the most replies to clients that a phase waits for

  // The remaining fields are percentages. `get` is a share of all requests; `cas` and `new_key` are
  // shares of the writes.
  std::uint32_t get = 0;
  std::uint32_t cas = 0;
  std::uint32_t new_key = 0;
  // Shares of all messages:
  std::uint32_t delay = 0;
  std::uint32_t duplicate = 0;
  // Shares of all steps:
  std::uint32_t hurry = 0;  // the favourite is urged while messages are still in flight
  std::uint32_t old_message = 0;
  std::uint32_t stray_timer = 0;
  std::uint32_t stray_request = 0;
  std::uint32_t stray_crash = 0;
  // A share of the steps in which a node sends to another node:
  std::uint32_t crash_after_send = 0;  // what the node has sent may not be on its disk yet
  // A share of the broadcasts that are sent while links are stalled:
  std::uint32_t new_quorum = 0;  // the broadcast reaches a node that missed the previous round
  // Shares of a group's members, at the beginning of its phase:
  std::uint32_t crash = 0;
  std::uint32_t crash_at_sync = 0;
  // A share of the goals that are reached:
  std::uint32_t echo = 0;  // the node gets its recent messages again
  // Shares of all phases:
  std::uint32_t minority = 0;
  std::uint32_t requests = 0;
  std::uint32_t cut_off = 0;  // the phase's goal is a proposal or a broadcast
  std::uint32_t stall = 0;    // the phase ends by stalling a node's links, if none are stalled
  std::uint32_t backlog = 0;  // the phase begins by releasing messages that were held back
};

enum class WalkGoal : std::uint8_t {
  replies,    // a client has just been answered
  proposal,   // the value of a write has just left a node
  broadcast,  // in reaction to a message, such as a vote, a node sends to all other nodes
  answer,     // a node has sent the favourite an answer, which has not arrived yet
};

struct WalkPhase {
  sim::ActorId favourite = 1;
  NodeSet group;
  NodeSet shunned;         // nodes that the next phase leaves out; set when this phase ends
  sim::ActorId rival = 0;  // a node that was cut off earlier, and may come back
  WalkGoal goal = WalkGoal::replies;
  bool ends_in_stall = false;  // otherwise the node that reaches the goal is cut off
  bool has_requests = true;
  std::uint32_t replies = 1;       // this many replies end the phase, whatever its goal is
  std::uint32_t timeouts_max = 8;  // the most timeouts in a row without a reply
  std::uint32_t steps_max = 0;
};

WalkWeights draw_weights(Dice& dice, bool has_cas);
WalkWeights draw_restart_weights(Dice& dice, bool has_cas);  // for walk_restarts.hpp
WalkPhase draw_phase(Dice& dice, const WalkWeights& weights, std::uint32_t nodes,
                     const WalkPhase& last, bool has_stalled_links);
WalkPhase draw_last_phase(Dice& dice, std::uint32_t nodes, const WalkPhase& last);

}  // namespace testkit::store
