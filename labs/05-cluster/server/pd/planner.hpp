// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Planner: the scheduling policy of the placement driver.
//
// Interface:
//   planner.plan(picture, limits)                         what to change now
//   planner.members_after(instruction, epoch, members)    a region's members after the instruction;
//                                                         nothing if the instruction is stale
//
// replica_planner.hpp makes one of task 5h's functions. Without a planner, every replica stays
// where it is.
// Thread rule: a value type.
#pragma once

#include <patina/cluster/picture.hpp>

#include <functional>
#include <optional>
#include <vector>

namespace patina::cluster {

struct Planner {
  std::function<std::vector<Directive>(const Picture&, const Limits&)> plan;
  std::function<std::optional<raft::Configuration>(const Instruction&, Epoch,
                                                   const raft::Configuration&)>
      members_after;
  explicit operator bool() const { return plan && members_after; }
};

}  // namespace patina::cluster
