// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random records of a node's log for the generated tests of 5c.
// Thread rule: one thread for each Dice.
#pragma once

#include <testkit/cluster/drawn.hpp>
#include <testkit/cluster/scripted_node.hpp>

namespace testkit::cluster {

inline SnapshotPtr snapshot_up_to(Index index, std::uint64_t term = 1) {
  return std::make_shared<const Snapshot>(Snapshot{index, Term{term}, {}, {}});
}

inline Entry draw_entry(Index index, Dice& dice) {
  const Bytes data(std::string(dice.one_in(100) ? 70'000 : dice.below(3), 'x'));
  return {index, Term{1 + dice.below(2)}, data, static_cast<EntryKind>(dice.below(3))};
}

inline HardState draw_state(Dice& dice) {
  return {Term{dice.below(3)}, NodeId{dice.below(2)}, Index{dice.below(2)}};
}

}  // namespace testkit::cluster
