// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the log tells of replicas that move: "region 2 has its replicas on nodes 1, 3 and 4 now".
// The leader of the region says so, and says it once.
//
// Interface:
//   watch_members(node, log)    a task for as long as the node runs; both must outlive it
//   watch_releases(node, log)   the same; it names the members whose release is too old
// Thread rule: the executor's thread.
#pragma once

#include "log.hpp"
#include "status/status_text.hpp"

#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/node/node.hpp>
#include <server/raftstore/peer_probes.hpp>

#include <chrono>
#include <map>
#include <vector>

namespace patina::app {

inline Task<void> watch_members(const cluster::Node& node, const Log& log) {
  std::map<cluster::GroupId, std::vector<cluster::NodeId>> known;
  for (;;) {
    co_await sleep_for(std::chrono::seconds(1));
    for (const cluster::GroupStatus& group : node.status().groups) {
      const raft::Configuration& members = group.raft.configuration;
      if (members.is_joint() || !members.learners.empty()) continue;  // not for long
      const auto [entry, is_new] = known.try_emplace(group.group, members.voters);
      if (is_new || entry->second == members.voters) continue;
      entry->second = members.voters;
      if (group.raft.role == raft::Role::leader)
        log((group.group == cluster::map_group ? "the placement driver"
                                               : "region " + to_string(group.group)) +
            " has its replicas on " + nodes_text(members.voters) + " now");
    }
  }
}

inline Task<void> watch_releases(const cluster::Node& node, const Log& log) {
  for (std::vector<cluster::NodeId> named;;) {
    co_await sleep_for(std::chrono::seconds(1));
    const std::vector<cluster::NodeId> outdated = node.status().outdated;
    if (outdated != named && !outdated.empty()) log(cluster::outdated_text(outdated));
    named = outdated;
  }
}

}  // namespace patina::app
