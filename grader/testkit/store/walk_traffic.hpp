// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses which message of a walk arrives: a ready one, one that was held back, or a duplicate.
//
// Messages are named by their index in the walk. Those between members of the group are ready, and
// so are those of clients. A held message arrives only by chance. A stalled one waits until the
// adversary resumes its link, and newer messages overtake it meanwhile.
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

  // Sets aside the ready messages that peers have sent to this node.
  void stall_links_to(sim::ActorId node);
  // Sets aside what the node has sent to peers in its last step, whether it is ready or held.
  void stall_links_from(sim::ActorId node);
  // Takes the stalled messages for these nodes, whoever has sent them. The rest are only held.
  std::vector<std::size_t> resume(NodeSet receivers);
  bool has_stalled() const { return !stalled_.empty(); }

  bool has_ready() const { return !ready_.empty(); }
  std::size_t next_ready();
  std::optional<std::size_t> any_held();
  std::optional<std::size_t> any_old(sim::ActorId to);
  std::vector<std::size_t> recent(sim::ActorId to);  // some of its last ones, the newest first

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
