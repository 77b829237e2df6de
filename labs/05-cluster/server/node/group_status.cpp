// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/group_status.hpp>

#include <server/pd/map_server.hpp>
#include <server/raftstore/log_compactor.hpp>
#include <server/raftstore/replica_set.hpp>

namespace patina::cluster {

std::vector<GroupStatus> group_statuses(const Groups& groups, const ReplicaSet& replicas,
                                        const MapServer& map_server,
                                        const LogCompactor& compactor) {
  std::vector<GroupStatus> statuses;
  for (const auto& [group, node] : groups.all()) {
    GroupStatus& each = statuses.emplace_back();
    each.group = group;
    each.raft = node->status();
    each.applied = each.durable = map_server.applied();
    if (const Replica* const here = replicas.find(group)) {
      each.region = here->region();
      each.applied = here->applied().index;
      each.durable = compactor.durable(group);
    }
  }
  return statuses;
}

}  // namespace patina::cluster
