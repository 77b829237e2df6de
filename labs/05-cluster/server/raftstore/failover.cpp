// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/failover.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/raft_transport.hpp>

#include <algorithm>

namespace patina::cluster {

Task<void> Failover::run() {
  const NodeConfig& config = context_.config;
  NodeHealth& health = context_.client.asker().health();
  const auto has_just_died = [&](NodeId node) {
    return health.silent_ticks(node) > config.election_ticks &&
           health.silent_ticks(node) < 2 * config.election_ticks;
  };
  for (std::uint64_t ticks = 1; !is_stopped_; ++ticks) {
    if (!context_.groups.all().empty()) {  // a node that has yet to join is sent no pings
      health.tick(peers(), config.election_ticks);
      if (ticks % config.heartbeat_ticks == 0) ping();
      if (!is_stopping_ && std::ranges::any_of(config.nodes, has_just_died)) hasten_elections();
    }
    co_await sleep_for(config.tick);
  }
}

void Failover::say_goodbye() {
  is_stopping_ = true;
  ping();
}

std::vector<NodeId> Failover::peers() const {
  std::vector<NodeId> nodes = context_.config.nodes;
  std::erase(nodes, context_.config.id);
  return nodes;
}

void Failover::ping() {
  const std::string batch(is_stopping_ ? 1 : 0, static_cast<char>(detail::goodbye));
  for (const NodeId node : peers())
    if (context_.client.asker().may_call(node)) context_.calls.tell(node, batch);
}

bool Failover::should_stand(const raft::Raft& node) const {
  // The delay between one voter's campaign and the next's.
  static constexpr raft::Ticks turn_ticks = 2;
  static constexpr raft::Ticks retry_ticks = 3;  // after this long, a campaign has probably failed
  const NodeHealth& health = context_.client.asker().health();
  const raft::Glance seen = node.glance();
  const bool follows = seen.role == raft::Role::follower;
  if (seen.role == raft::Role::leader || (follows && !health.is_down(seen.leader))) return false;
  const std::vector<NodeId> voters = node.status().configuration.voters;
  raft::Ticks wait = follows ? context_.config.election_ticks + 1 : retry_ticks;
  for (const NodeId voter : voters)
    if (voter < context_.config.id && !health.is_down(voter)) wait += turn_ticks;
  return node.election_elapsed_ticks() >= wait;
}

// Gives a replica extra ticks until its election timer fires, as if it had drawn a shorter timeout.
void Failover::hasten_elections() {
  for (const auto& [group, node] : context_.groups.all()) {
    if (context_.groups.is_paused(group)) continue;
    for (raft::Ticks i = 0; i < 2 * context_.config.election_ticks && should_stand(*node); ++i)
      node->tick();
  }
  context_.work.set();
}

}  // namespace patina::cluster
