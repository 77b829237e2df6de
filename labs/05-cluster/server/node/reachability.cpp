// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/reachability.hpp>

#include <patina/timer.hpp>
#include <server/node/disk_watch.hpp>
#include <server/pd/map_server.hpp>
#include <server/raftstore/raft_transport.hpp>

#include <algorithm>
#include <chrono>

namespace patina::cluster {

void Reachability::note_outage() {
  if (transport_.silent().empty()) return;
  const Losses lost = losses_here();
  if (lost.quorum || lost.leader || may_have_loss_elsewhere())
    context_.client.asker().health().on_outage(context_.driver.now());
}

// Every command needs a timestamp, so the health check fetches one. The check waits for up to one
// second, which is long enough for most elections to finish.
Task<std::string> Reachability::check_health() {
  if (disk_.is_hung()) co_return "the disk of this node hangs";
  constexpr std::chrono::seconds time_max{1};
  const Time deadline = context_.driver.now() + time_max;
  const auto stamped = co_await timeout(time_max, context_.client.timestamp());
  if (!stamped.has_value() || !stamped.value().has_value())
    co_return "this node gets no timestamp from the placement driver";
  while (losses_here().leader) {
    if (context_.driver.now() >= deadline) co_return "this node cannot reach a region's leader";
    co_await sleep_for(context_.config.tick);
  }
  co_return "";
}

Reachability::Losses Reachability::losses_here() const {
  const auto is_alive = [this](NodeId node) { return transport_.is_alive(node); };
  Losses lost;
  for (const auto& [group, node] : context_.groups.all()) {
    const raft::Status status = node->status();
    const raft::Configuration& members = status.configuration;
    if (!members.has(context_.config.id) || std::ranges::all_of(members.voters, is_alive)) continue;
    if (!members.agrees(is_alive))
      lost.quorum = true;
    else if (!is_alive(status.leader))
      lost.leader = true;
  }
  return lost;
}

// Might a region without a replica on this node lack a reachable quorum or leader? This is an
// estimate, because this node knows only such a region's last leader, and not its members.
bool Reachability::may_have_loss_elsewhere() const {
  const bool may_lack_quorum = 2 * transport_.silent().size() >= context_.config.limits.replicas;
  return std::ranges::any_of(map_server_.routes(), [&](const Route& route) {
    return context_.groups.find(route.region.group) == nullptr &&
           (may_lack_quorum || !transport_.is_alive(route.leader));
  });
}

}  // namespace patina::cluster
