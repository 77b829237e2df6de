// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ZonePlanner: 5h's instructions, with the nodes that 5i chooses.
//
// Interface:
//   ZonePlanner planner{{{NodeId{1}, "north"}, {NodeId{2}, "south"}}, "north"}
//                                 the zone of each node, and the preferred one; "": none
//   planner(picture, limits)      what to change now, as directives for the leaders of regions
//   planner.sites(picture, limits)
//   first_places(replicas, sites) the nodes for a region that nobody has yet
//
// 5h says that a region needs a replica, and 5i where. When the learner has caught up, it takes the
// place of a voter in the same step: with one more voter, the region would need one more in its
// majority, and could lose both of one zone. 5h's moves are left out. Instead, one replica in the
// cluster moves at a time, if no node is silent and every region is whole.
// Thread rule: value types.
#pragma once

#include <patina/cluster/sites.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

std::vector<NodeId> first_places(std::size_t replicas, const Sites& sites);

struct ZonePlanner {
  std::map<NodeId, std::string> zone_of;
  std::string preferred;

  Sites sites(const Picture& picture, const Limits& limits) const;
  std::vector<Directive> operator()(const Picture& picture, const Limits& limits) const;

 private:
  static Instruction instruct(Instruction::Kind kind, const RegionSeen& region, NodeId node);
  static std::size_t count(const std::vector<NodeId>& nodes, const Sites& sites, Health health);
  static bool is_calm(const Picture& picture, const Sites& sites, const Limits& limits);

  // Nothing: zones speak against it.
  std::optional<Directive> revised(Instruction given, const RegionSeen& region, const Sites& sites,
                                   const Limits& limits) const;

  // Who would go if a replica came there? If it is the new one, nothing is gained.
  static NodeId better_place(const RegionSeen& region, const Sites& sites);
};

}  // namespace patina::cluster
