// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Planner: the scheduling policy of the placement driver.
//
// Interface:
//   planner.plan(picture, limits)                         returns the changes to make now, given
//                                                         the state of the cluster (`picture`)
//   planner.members_after(instruction, epoch, members)    a region's members after the instruction;
//                                                         nothing if the instruction is stale
//   planner.plan_in_zones(picture, limits, zones)         replaces plan() once any node has a zone
//   planner.plan_pd(pd, picture, limits, zones)           with zones: chooses the voters and the
//                                                         leader of the placement driver's own
//                                                         group
//
// replica_planner.hpp builds a Planner from the functions of task 5h, and zone_aware_planner.hpp
// adds those of 5i. Without a planner, every replica stays where it is.
// Thread rule: a value type.
#pragma once

#include <patina/cluster/picture.hpp>
#include <server/common/zoning.hpp>

#include <functional>
#include <optional>
#include <vector>

namespace patina::cluster {

struct PdPlan {
  raft::Configuration members;
  NodeId leader;
};

struct Planner {
  std::function<std::vector<Directive>(const Picture&, const Limits&)> plan;
  std::function<std::optional<raft::Configuration>(const Instruction&, Epoch,
                                                   const raft::Configuration&)>
      members_after;
  std::function<std::vector<Directive>(const Picture&, const Limits&, const Zoning&)>
      plan_in_zones{};
  std::function<PdPlan(const RegionSeen&, const Picture&, const Limits&, const Zoning&)> plan_pd{};
  explicit operator bool() const { return plan && members_after; }
  bool places_by(const Zoning& zones) const { return plan_in_zones && !zones.is_empty(); }
};

}  // namespace patina::cluster
