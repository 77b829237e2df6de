// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node's status and health checks say about an unfinished restore.
//
// Interface:
//   co_await restore_obstacle(node, time)   the final error that the node's clients get during a
//                                           restore; or an error that is not final, if the node
//                                           cannot tell within that time
//   co_await health_obstacle(node)          Node::check_health, and then that, in one second
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node.hpp>

#include <chrono>
#include <optional>

namespace patina::app {

using Obstacle = std::optional<mvcc::Unreachable>;

Task<Obstacle> restore_obstacle(cluster::Node& node,
                                std::chrono::milliseconds time_max = std::chrono::seconds(1));
// The same, but it asks nobody while the survey shows a Raft group without a leader.
Task<Obstacle> restore_obstacle(cluster::Node& node, const cluster::ReplicaSurvey& survey);
Task<Obstacle> health_obstacle(cluster::Node& node);

}  // namespace patina::app
