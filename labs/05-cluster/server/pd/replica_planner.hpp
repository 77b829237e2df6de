// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// replica_planner(): your functions of 5h, for a node's configuration.
//
// node.hpp does not include them: a cluster whose replicas stay where they are works without 5h.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/placement.hpp>
#include <server/node/node_config.hpp>

#include <utility>
#include <vector>

namespace patina::cluster {

inline Planner replica_planner() {
  const auto plan = [](const Picture& picture, const Limits& limits) {
    std::vector<Directive> directives;
    for (Instruction& given : instructions_for(picture, limits))
      directives.push_back({std::move(given), {}});
    return directives;
  };
  return {plan, members_after};
}

}  // namespace patina::cluster
