// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses which message of a walk arrives: a ready one, one that was held back, or a duplicate.
//
// Messages are named by their index in Walk::messages(). Messages between members of the connected
// group are ready, and so are those to and from clients. A held message arrives only if a random
// step picks it. A stalled message waits until the adversary resumes its link, and newer messages
// overtake it meanwhile.
// Thread rule: one thread.
#pragma once

#include "walk.hpp"
#include "walk_plan.hpp"

namespace testkit::store {

class WalkTraffic {
 public:
  WalkTraffic(const Walk& walk, Dice& dice, const WalkWeights& weights);

  void add(std::size_t message);
  void hold(std::size_t message);
  void hold_all();
  void connect(NodeSet group);
  void release_backlog();

  // Stalls the ready messages that peers have sent to this node.
  void stall_links_to(sim::ActorId node);
  // Stalls the messages that the node sent to peers in its last step, whether ready or held.
  void stall_links_from(sim::ActorId node);
  // Removes and returns the stalled messages that are addressed to `receivers`. All other stalled
  // messages become held messages.
  std::vector<std::size_t> resume(NodeSet receivers);
  bool has_stalled() const { return !stalled_.empty(); }

  bool has_ready() const { return !ready_.empty(); }
  std::size_t next_ready();
  std::optional<std::size_t> any_held();
  std::optional<std::size_t> any_old(sim::ActorId to);
  // Returns some of the last messages that peers sent to this node, the newest first.
  std::vector<std::size_t> recent(sim::ActorId to);

 private:
  bool is_connected(std::size_t message) const;
  bool is_from_peer(std::size_t message, sim::ActorId to) const;

  const Walk& walk_;
  Dice& dice_;
  const WalkWeights& weights_;
  NodeSet group_;
  std::vector<std::size_t> ready_;
  std::vector<std::size_t> held_;
  std::vector<std::size_t> stalled_;
};

}  // namespace testkit::store
