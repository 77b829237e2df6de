// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/replica_planner.hpp>

#include <patina/cluster/placement.hpp>

namespace patina::cluster {

Planner replica_planner() {
  const auto plan = [](const Picture& picture, const Limits& limits) {
    std::vector<Directive> directives;
    for (Instruction& given : instructions_for(picture, limits))
      directives.push_back({std::move(given), {}});
    return directives;
  };
  return {plan, members_after};
}

}  // namespace patina::cluster
