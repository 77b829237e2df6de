// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A host may apply committed entries as late as it likes. In the generated tests that use these
// functions, applied_index is therefore sometimes behind commit_index.
//
// Interface:
//   draw_machine_speed(dice, node)   may make the node's state machine slow
//   apply_committed(node)            lets a slow state machine catch up, as a compaction requires
//   restart_from_disk(node)          restarts the node; a slow state machine stays slow
// Thread rule: one thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/sequences.hpp>

namespace testkit::raft {

inline void draw_machine_speed(Dice& dice, Solo& node) {
  node.is_machine_slow = dice.one_in(3);
  if (node.is_machine_slow) step("the host applies committed entries only before a compaction");
}

// REQUIRES: a Ready has handed out all committed entries.
inline void apply_committed(Solo& node) { node->applied(node.glance().commit); }

inline void restart_from_disk(Solo& node) {
  const bool is_slow = node.is_machine_slow;
  node = Solo(node.config(), node.disk);
  node.is_machine_slow = is_slow;
}

}  // namespace testkit::raft
