// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Fleet's calls of task 5h. They have a file of their own, so that an edit of placement.hpp does
// not recompile the rest of Fleet.
#include <patina/fleet/fleet.hpp>

#include <patina/cluster/placement.hpp>

namespace patina::cluster {

std::vector<Directive> Fleet::default_plan(const Picture& picture, const Limits& limits) {
  std::vector<Directive> directives;
  for (Instruction& given : instructions_for(picture, limits))
    directives.push_back({std::move(given), {}});
  return directives;
}

std::optional<raft::Configuration> Fleet::next_members(const Instruction& given,
                                                       const RegionSeen& seen) {
  return members_after(given, seen.region.epoch, seen.members);
}

}  // namespace patina::cluster
