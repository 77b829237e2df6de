// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the steps of a walk, phase by phase (walk_plan.hpp). It knows no protocol: it guesses
// who leads from what the nodes send, and a wrong guess only wastes steps.
//
// It delivers the messages within the phase's group. When the group falls silent, it urges the
// favourite with a request or a timeout. Stray steps of any kind come in between.
//
// In a duel it stalls one node's round, lets a rival finish a newer one, and resumes the first.
// Thread rule: one thread.
#pragma once

#include "walk_traffic.hpp"
#include "walk_workload.hpp"

namespace testkit::store {

class Adversary {
 public:
  Adversary(Walk& walk, const patina::base::Random& random, bool has_cas);

  void play();

 private:
  using Kind = WalkStep::Kind;

  // How far the phase has come.
  struct Progress {
    sim::ActorId client = 0;  // whose request it pursues
    NodeSet told;             // to whom that request's value was sent
    sim::ActorId cut_at = 0;  // the node that has reached the goal by a message
    std::uint32_t replies = 0;
    std::uint32_t timeouts = 0;  // since the last reply
    std::uint32_t timeouts_of_favourite = 0;
    std::uint32_t urged_at = 0;
    bool is_request_next = false;
    bool follows_timeout = false;  // the favourite was last urged by a timeout, not by a request
    bool is_ignored = false;       // nobody has answered the favourite's last timeout
    bool follows_absent = false;   // the favourite has redirected to a node outside of the group
  };

  void play_phase(const WalkPhase& phase);
  void begin_phase();
  void stall(sim::ActorId node);
  void resume(NodeSet receivers);
  void cut_off(sim::ActorId node);
  void after_reply(sim::ActorId former_replier);
  void audit();

  void disturb();
  bool advance();  // false: the group is silent
  void drain();
  void urge();
  void time_out();
  void favour(sim::ActorId node);
  void ask_at_once(const WalkStep& request);
  void deliver(std::optional<std::size_t> message);
  void echo(sim::ActorId node);

  void take(WalkStep step);
  NodeSet unobserved_receivers(sim::ActorId sender) const;
  void maybe_change_quorum(sim::ActorId sender, NodeSet receivers);
  void observe(std::size_t index, Kind cause);
  void observe_answer(std::size_t index);
  bool reaches_goal(const WalkMessage& message, Kind cause);

  Walk& walk_;
  Dice dice_;
  const WalkWeights weights_;
  WalkWorkload workload_;
  WalkTraffic traffic_;
  WalkPhase phase_;
  Progress progress_;
  std::uint32_t steps_ = 0;
  std::size_t observed_ = 0;  // messages
  sim::ActorId last_replier_ = 0;
  bool has_needed_heartbeats_ = false;  // has a node acted only after sending some?
  bool is_echoing_ = false;
};

}  // namespace testkit::store
