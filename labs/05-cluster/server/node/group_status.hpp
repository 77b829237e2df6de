// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// group_statuses(...): the part of a NodeStatus that describes each Raft group of the node.
// Thread rule: the executor's thread.
#pragma once

#include <server/common/node_config.hpp>

#include <vector>

namespace patina::cluster {

class Groups;
class LogCompactor;
class MapServer;
class ReplicaSet;

std::vector<GroupStatus> group_statuses(const Groups& groups, const ReplicaSet& replicas,
                                        const MapServer& map_server, const LogCompactor& compactor);

}  // namespace patina::cluster
