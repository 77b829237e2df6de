// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the steps of a walk (walk.hpp), phase by phase (walk_plan.hpp). It does not know the
// learner's protocol. It guesses the leader from the messages that the nodes send, and a wrong
// guess only wastes steps.
//
// In each phase it delivers the messages within one group of nodes. When none are left, it urges
// one member, the favourite, to act: it sends that node a request or fires its timeout. Random
// steps of any kind are mixed in.
//
// A duel is a kind of walk in which two nodes compete. The adversary holds back (stalls) one node's
// round of messages, lets a rival node finish a newer round, and then delivers the stalled
// messages.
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
    sim::ActorId client = 0;  // the client whose request this phase follows
    NodeSet told;             // the nodes to which that request's value has been sent
    sim::ActorId cut_at = 0;  // the node to cut off or stall; 0 until the phase's goal is reached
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
  bool advance();  // takes a step in the group; false if there is nothing to do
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
  std::size_t observed_ = 0;  // how many of the walk's messages observe() has seen
  sim::ActorId last_replier_ = 0;
  // True once any node has acted in a time_out step that skipped heartbeats. From then on, the
  // adversary skips heartbeats more often, because the design seems to need that.
  bool has_needed_heartbeats_ = false;
  bool is_echoing_ = false;
};

}  // namespace testkit::store
