// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5i: replicas in different zones, so that a region outlives the loss of one.
//
// Task 5h says when a region needs a replica or has one too many. With zones, your functions say
// where. ZonePlanner (zone_planner.hpp) asks them each second, for all regions.
//
// Interface:
//   outlives(members, sites)      is there a majority, whichever single zone is lost?
//   place_for(voters, sites)      the node for a new replica; no_node: there is none
//   goes_first(voters, leader, sites)
//                                 the voter that goes, if one has to go
//   exchange(members, comes, goes)
//                                 the members, once a learner has taken the place of a voter
//   is_worth_moving(voters, from, to, sites)
//                                 should a replica move between these nodes?
//   leader_for(voters, leader, preferred, sites)
//                                 who should lead, if clients are in the preferred zone
//
// A zone's replicas are those of the region in it that are not on dead nodes.
//
// Contract of outlives: `members` agree without the replicas of any one zone, and without dead
// ones. During a change of members both majorities are needed (Configuration::agrees).
//
// Contract of place_for: the node has room, and no replica of this region. It is in the zone with
// fewest of the region's replicas. Of several nodes, the one that has fewest replicas.
//
// Contract of goes_first: never the leader. A dead voter, if there is one; of several dead ones,
// any. Otherwise one in the zone with most of the region's replicas, and of those, the one whose
// node has most replicas. If the leader is the only voter, any answer is right.
//
// Contract of exchange: both changes are in one configuration. The lists stay ascending.
//
// Contract of is_worth_moving: compare how many of the region's replicas the zone of `from` has
// now, and how many the zone of `to` will have. Yes, if these are fewer; no, if they are more. If
// they are equal: yes, if the node `to` has at least two replicas fewer than the node `from`.
// If one of the two nodes is dead, either answer is right: a repair does not depend on it.
//
// Contract of leader_for: the leader stays, if it is in the preferred zone, or if no voter there is
// well. Otherwise the first voter there that is well.
//
// In all rules, the lowest number counts of nodes that are equal.
//
// REQUIRES: all nodes have a site. `leader` and `from` are among the voters, and `to` is not.
// `voters` is ascending. exchange() gets members that are not joint, a learner and a voter of them.
// Thread rule: pure functions.
// See also: PD's location labels; CockroachDB's diversity score and lease preferences.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/sites.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <tuple>
#include <vector>

namespace patina::cluster {

// Helpers of your own go here.
// BEGIN SOLUTION(5i)
// STUB:
// How many of these nodes are in the zone, and not dead.
inline std::size_t alive_in(const std::string& zone, const std::vector<NodeId>& nodes,
                            const Sites& sites) {
  const auto is_there = [&](NodeId node) {
    const Site& site = site_of(sites, node);
    return site.zone == zone && site.health != Health::dead;
  };
  return static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), is_there));
}
// END SOLUTION

inline bool outlives(const raft::Configuration& members, const Sites& sites) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(members);
  // STUB: static_cast<void>(sites);
  // STUB: not_implemented("5i", "lose each zone in turn, and ask who agrees then");
  return std::all_of(sites.begin(), sites.end(), [&](const Site& lost) {
    return members.agrees([&](NodeId node) {
      const Site& site = site_of(sites, node);
      return site.zone != lost.zone && site.health != Health::dead;
    });
  });
  // END SOLUTION
}

inline NodeId place_for(const std::vector<NodeId>& voters, const Sites& sites) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(voters);
  // STUB: static_cast<void>(sites);
  // STUB: not_implemented("5i", "find the zone with fewest replicas of this region, and a node");
  const auto weight = [&](const Site& site) {
    return std::tuple(alive_in(site.zone, voters, sites), site.replicas);
  };
  const Site* best = nullptr;
  for (const Site& site : sites)
    if (site.has_room && std::count(voters.begin(), voters.end(), site.node) == 0 &&
        (best == nullptr || weight(site) < weight(*best)))
      best = &site;
  return best == nullptr ? raft::no_node : best->node;
  // END SOLUTION
}

inline NodeId goes_first(const std::vector<NodeId>& voters, NodeId leader, const Sites& sites) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(voters);
  // STUB: static_cast<void>(leader);
  // STUB: static_cast<void>(sites);
  // STUB: not_implemented("5i", "a dead one, or one of the zone that has most of them");
  const auto weight = [&](NodeId node) {
    const Site& site = site_of(sites, node);
    return std::tuple(node != leader, site.health == Health::dead,
                      alive_in(site.zone, voters, sites), site.replicas);
  };
  return *std::max_element(voters.begin(), voters.end(),
                           [&](NodeId a, NodeId b) { return weight(a) < weight(b); });
  // END SOLUTION
}

inline raft::Configuration exchange(const raft::Configuration& members, NodeId comes, NodeId goes) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(members);
  // STUB: static_cast<void>(comes);
  // STUB: static_cast<void>(goes);
  // STUB: not_implemented("5i", "the learner becomes a voter, and the other one is no member");
  raft::Configuration next = members;
  std::erase(next.learners, comes);
  std::erase(next.voters, goes);
  next.voters.insert(std::lower_bound(next.voters.begin(), next.voters.end(), comes), comes);
  return next;
  // END SOLUTION
}

inline bool is_worth_moving(const std::vector<NodeId>& voters, NodeId from, NodeId to,
                            const Sites& sites) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(voters);
  // STUB: static_cast<void>(from);
  // STUB: static_cast<void>(to);
  // STUB: static_cast<void>(sites);
  // STUB: not_implemented("5i", "compare the two zones first, and then the two nodes");
  const Site &source = site_of(sites, from), &target = site_of(sites, to);
  std::vector<NodeId> moved = voters;
  std::replace(moved.begin(), moved.end(), from, to);
  const std::size_t before = alive_in(source.zone, voters, sites);
  const std::size_t after = alive_in(target.zone, moved, sites);
  return after != before ? after < before : source.replicas >= target.replicas + 2;
  // END SOLUTION
}

inline NodeId leader_for(const std::vector<NodeId>& voters, NodeId leader,
                         const std::string& preferred, const Sites& sites) {
  // BEGIN SOLUTION(5i)
  // STUB: static_cast<void>(voters);
  // STUB: static_cast<void>(leader);
  // STUB: static_cast<void>(preferred);
  // STUB: static_cast<void>(sites);
  // STUB: not_implemented("5i", "keep the leader, or find a voter in the preferred zone");
  if (site_of(sites, leader).zone == preferred) return leader;
  for (const NodeId node : voters) {
    const Site& site = site_of(sites, node);
    if (site.zone == preferred && site.health == Health::well) return node;
  }
  return leader;
  // END SOLUTION
}

}  // namespace patina::cluster
