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

inline bool outlives(const raft::Configuration& members, const Sites& sites) {
  static_cast<void>(members);
  static_cast<void>(sites);
  not_implemented("5i", "lose each zone in turn, and ask who agrees then");
}

inline NodeId place_for(const std::vector<NodeId>& voters, const Sites& sites) {
  static_cast<void>(voters);
  static_cast<void>(sites);
  not_implemented("5i", "find the zone with fewest replicas of this region, and a node");
}

inline NodeId goes_first(const std::vector<NodeId>& voters, NodeId leader, const Sites& sites) {
  static_cast<void>(voters);
  static_cast<void>(leader);
  static_cast<void>(sites);
  not_implemented("5i", "a dead one, or one of the zone that has most of them");
}

inline raft::Configuration exchange(const raft::Configuration& members, NodeId comes, NodeId goes) {
  static_cast<void>(members);
  static_cast<void>(comes);
  static_cast<void>(goes);
  not_implemented("5i", "the learner becomes a voter, and the other one is no member");
}

inline bool is_worth_moving(const std::vector<NodeId>& voters, NodeId from, NodeId to,
                            const Sites& sites) {
  static_cast<void>(voters);
  static_cast<void>(from);
  static_cast<void>(to);
  static_cast<void>(sites);
  not_implemented("5i", "compare the two zones first, and then the two nodes");
}

inline NodeId leader_for(const std::vector<NodeId>& voters, NodeId leader,
                         const std::string& preferred, const Sites& sites) {
  static_cast<void>(voters);
  static_cast<void>(leader);
  static_cast<void>(preferred);
  static_cast<void>(sites);
  not_implemented("5i", "keep the leader, or find a voter in the preferred zone");
}

}  // namespace patina::cluster
