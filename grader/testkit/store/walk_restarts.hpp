// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the steps of a walk that looks for one kind of bug: after a restart, a node reuses a
// number, such as a ballot or a round number. Like Adversary, it does not know the protocol.
//
// Such a walk is a series of episodes. In each, one node crashes in the middle of a request,
// restarts, and then serves another request. Meanwhile it receives again the answers to messages
// that it sent before the crash, or it talks to nodes that never got those messages. Finally, a
// client reads the key from another node.
//
// In a contested episode, a rival has begun a write of its own first. Some designs use a ballot
// only after such a collision, and propose two different values with it only if both exist.
// Thread rule: one thread.
#pragma once

#include "walk_traffic.hpp"
#include "walk_workload.hpp"

namespace testkit::store {

class RestartEpisodes {
 public:
  RestartEpisodes(Walk& walk, const patina::base::Random& random, bool has_cas);

  void play();
  void play_contested();

 private:
  using Kind = WalkStep::Kind;

  void play_episode();
  void play_contested_episode();
  void interrupt(sim::ActorId node, NodeSet group);
  void serve_until_crash(sim::ActorId node, NodeSet group, const WalkStep& request);
  void ask_about_last_key(sim::ActorId node, NodeSet group);

  // Sends the node the request and fires its timeouts, until a client has a reply or is_over() is
  // true. Returns true iff there was a reply.
  bool serve(sim::ActorId node, NodeSet group, const WalkStep& request);
  void begin_serving(NodeSet group);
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
  std::size_t observed_ = 0;  // how many of the walk's messages observe() has seen
  bool has_reply_ = false;

  // These are used during serve_until_crash(). The victim is the node that is to crash.
  sim::ActorId victim_ = 0;
  std::uint32_t victim_starts_ = 0;
  std::uint32_t answers_left_ = 0;  // how many more answers the victim gets before it crashes

  // The answers to the victim's messages from before the crash. They are redelivered while it
  // serves the next request.
  std::vector<std::size_t> old_answers_;
};

}  // namespace testkit::store
