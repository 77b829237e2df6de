// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/scheduler.hpp>

namespace patina::cluster {

void Scheduler::tick(Time now) { advisor_.look(now, pd_.glance().term); }

Task<Reply> Scheduler::on_heartbeat(RegionSeen seen) {
  if (!pd_.leads()) co_return pd_.why_not();
  if (!context_.config.planner) co_return Advice{};
  const GroupId group = seen.region.group;
  tick(context_.driver.now());
  advisor_.take(std::move(seen));
  if (advisor_.must_plan(context_.driver.now())) {
    const bool is_leader = co_await pd_.confirmed();
    if (!is_leader) co_return pd_.why_not();
    roster_.update();
    advisor_.plan(context_.config, transport_.last_heard(), context_.driver.now(),
                  roster_.leaving());
  }
  co_return Advice{advisor_.advice(group)};
}

}  // namespace patina::cluster
