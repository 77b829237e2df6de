// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "restore_status.hpp"

#include <patina/async/patience.hpp>
#include <patina/timer.hpp>

namespace patina::app {

Task<Obstacle> restore_obstacle(cluster::Node& node, std::chrono::milliseconds time_max) {
  auto asking = timeout(time_max, node.service().restore_gate().timestamp());
  const auto now = co_await std::move(asking);
  if (now.has_value() && now->has_value()) co_return std::nullopt;
  if (now.has_value() && now->error().why.starts_with(cluster::restoring_error))
    co_return now->error();
  co_return mvcc::Unreachable{"this node cannot tell yet whether a restore is unfinished"};
}

Task<Obstacle> restore_obstacle(cluster::Node& node, const cluster::ReplicaSurvey& survey) {
  if (survey.leaderless > 0) co_return std::nullopt;
  co_return co_await restore_obstacle(node);
}

Task<Obstacle> health_obstacle(cluster::Node& node) {
  const Time deadline = co_await time_now() + std::chrono::seconds(1);
  std::string why = co_await node.check_health();
  if (!why.empty()) co_return mvcc::Unreachable{std::move(why)};
  const Time now = co_await time_now();
  co_return co_await restore_obstacle(node,
                                      std::chrono::ceil<std::chrono::milliseconds>(deadline - now));
}

}  // namespace patina::app
