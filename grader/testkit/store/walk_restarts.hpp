// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the steps of a walk that looks for a number which a node uses again after a restart: a
// ballot, or the number of a round. Like Adversary it knows no protocol.
//
// Such a walk is a series of episodes. In each, one node crashes in the middle of a request, and
// then serves another. Meanwhile it gets the answers to its earlier life again, or it reaches nodes
// that have missed that life. At last the other nodes are asked what they know.
// Thread rule: one thread.
#pragma once

#include "walk_traffic.hpp"
#include "walk_workload.hpp"

namespace testkit::store {

class RestartEpisodes {
 public:
  RestartEpisodes(Walk& walk, const patina::base::Random& random, bool has_cas);

  void play();

 private:
  using Kind = WalkStep::Kind;

  void play_episode();
  void interrupt(sim::ActorId node, NodeSet group);
  void ask_about_last_key(sim::ActorId node, NodeSet group);

  // Urges the node until a client has a reply, or is_over(). Returns true iff there was a reply.
  bool serve(sim::ActorId node, NodeSet group, const WalkStep& request);
  bool is_over() const;
  void drain(NodeSet group);
  void repeat_old_answers(sim::ActorId node);

  NodeSet majority_with(sim::ActorId node, NodeSet avoided);
  NodeSet all_nodes() const;
  WalkStep draw_write(sim::ActorId node);

  void take(WalkStep step);
  void observe(std::size_t index);

  Walk& walk_;
  Dice dice_;
  const WalkWeights weights_;
  WalkWorkload workload_;
  WalkTraffic traffic_;
  std::uint32_t steps_ = 0;
  std::size_t observed_ = 0;  // messages
  bool has_reply_ = false;

  // While a node is being interrupted.
  sim::ActorId victim_ = 0;
  std::uint32_t victim_starts_ = 0;
  std::uint32_t answers_left_ = 0;  // that may still reach it

  std::vector<std::size_t> old_answers_;  // to the victim's earlier life, while it serves again
};

}  // namespace testkit::store
