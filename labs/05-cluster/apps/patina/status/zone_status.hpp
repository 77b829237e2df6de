// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds out where the replicas and leaders are in a cluster with zones. STATUS, the status page and
// the demo show the results.
//
// Interface:
//   co_await cluster_status(node)    the node's status. If a planner (5h) places the replicas, the
//                                    field `elsewhere` lists the regions that have no replica on
//                                    this node. The list is empty if the placement driver does not
//                                    answer within a second
//   co_await ask_placement(node)     the first step of cluster_status(): gets all regions from the
//                                    placement driver
//   placed_status(node, regions)     the second step: merges them into the node's status
//   unplaced_routes(status)          the regions that are neither here nor in `elsewhere`. The
//                                    placement driver knows only those whose leaders report to it
//   surveyed_status(status, survey)  adds these to `elsewhere`, as their replicas have described
//                                    them. A region has no members if no replica has answered
//   all_groups(status)               the leader and members of each group, on this node or not
//   shares_of(zones, groups)         the nodes, replicas and leaders in each zone, by zone name
//   members_text(members, zones)     "north:1,4 south:2 west:+3"; + marks a learner
// Thread rule: functions that take a node run on the executor's thread. The others are pure.
#pragma once

#include <server/common/node_config.hpp>
#include <server/node/replica_survey.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace patina::cluster {
class Node;
}

namespace patina::app {

struct ZoneShare {
  std::vector<cluster::NodeId> nodes;
  std::size_t replicas = 0;  // voting replicas of regions
  std::size_t leaders = 0;   // leaders of regions
  std::size_t pd_votes = 0;
  bool leads_pd = false;
};

Task<cluster::NodeStatus> cluster_status(cluster::Node& node);
Task<std::vector<cluster::RegionSeen>> ask_placement(cluster::Node& node);
cluster::NodeStatus placed_status(const cluster::Node& node,
                                  std::vector<cluster::RegionSeen> regions);
std::vector<cluster::Route> unplaced_routes(const cluster::NodeStatus& status);
cluster::NodeStatus surveyed_status(cluster::NodeStatus status,
                                    const cluster::ReplicaSurvey& survey);
std::vector<cluster::RegionSeen> all_groups(const cluster::NodeStatus& status);
std::map<std::string, ZoneShare> shares_of(const cluster::Zoning& zones,
                                           const std::vector<cluster::RegionSeen>& groups);
std::string members_text(const raft::Configuration& members, const cluster::Zoning& zones);

}  // namespace patina::app
