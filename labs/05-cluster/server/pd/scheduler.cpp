// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/scheduler.hpp>

#include <server/pd/caught_up.hpp>
#include <server/pd/safe_change.hpp>

#include <algorithm>
#include <iterator>

namespace patina::cluster {

void Scheduler::tick(Time now) {
  advisor_.look(now, pd_.glance().term);
  const std::optional<raft::Index> earlier_commit = std::exchange(pd_commit_, std::nullopt);
  if (!pd_.leads() || !context_.config.planner.places_by(roster_.zones())) return;
  const raft::Status status = context_.groups.find(map_group)->status();
  pd_commit_ = status.commit;
  if (earlier_commit && !status.configuration.is_joint() &&
      !roster_.has_leaving(status.configuration))
    place_pd(status, *earlier_commit);
}

Picture Scheduler::picture() const {
  return advisor_.picture(context_.config, transport_.last_heard(), context_.driver.now(),
                          roster_.leaving());
}

// A change that is refused needs no handling: the next tick plans again from the current state.
void Scheduler::place_pd(const raft::Status& status, raft::Index earlier_commit) {
  const NodeConfig& config = context_.config;
  const auto is_fit = [&](NodeId node) {
    return node == config.id ||
           (transport_.is_alive(node) && has_caught_up(status, node, earlier_commit));
  };
  RegionSeen seen;
  seen.leader = config.id;
  seen.members = status.configuration;
  std::ranges::copy_if(seen.members.learners, std::back_inserter(seen.caught_up), is_fit);
  const PdPlan plan = config.planner.plan_pd(seen, picture(), config.limits, roster_.zones());
  const std::size_t copies = copies_to_keep(config, map_group);
  if (plan.members != seen.members && plan.members.agrees(is_fit))
    context_.executor.spawn(change_safely(context_, map_group, plan.members, copies)).detach();
  else if (plan.leader != config.id && is_fit(plan.leader))
    pd_.hand_over(plan.leader);
  context_.work.set();
}

Reply Scheduler::placement() const {
  if (!pd_.leads()) return pd_.why_not();
  std::vector<RegionSeen> regions = picture().regions;
  for (RegionSeen& region : regions) region.asked.clear();
  return regions;
}

Task<Reply> Scheduler::on_heartbeat(RegionSeen seen) {
  if (!pd_.leads()) co_return pd_.why_not();
  if (!context_.config.planner) co_return Advice{};
  const GroupId group = seen.region.group;
  advisor_.look(context_.driver.now(), pd_.glance().term);
  advisor_.take(std::move(seen));
  if (advisor_.must_plan(context_.driver.now())) {
    const bool is_leader = co_await pd_.confirmed();
    if (!is_leader) co_return pd_.why_not();
    roster_.update();
    advisor_.plan(context_.config, transport_.last_heard(), context_.driver.now(),
                  roster_.leaving(), roster_.zones());
  }
  co_return Advice{advisor_.advice(group)};
}

}  // namespace patina::cluster
