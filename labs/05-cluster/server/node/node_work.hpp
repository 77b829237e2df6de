// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node, part 4: its own tasks. These are turns, ticks, and the regular work of a leader. Belongs to
// server/node/node.hpp, which includes it.
//
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node.hpp>
#include <server/raftstore/middle_search.hpp>

namespace patina::cluster {

inline Task<void> Node::run_turns() {
  while (!failure_) {
    co_await work_.wait();
    groups_.turn();
    map_server_.door().look();
    for (const auto& [group, replica] : replicas_) look_after(*replica);
    if (rows_.changes() >= config_.flush_rows) flusher_.flush();
  }
}

// Ticks follow the driver's time. After a long pause (a process that was stopped) they are not made
// up for: nothing has been heard meanwhile, and a burst would be an election.
inline Task<void> Node::run_clock() {
  Time next = around_.driver.now();
  while (!failure_) {
    next = std::max(next + config_.tick, around_.driver.now());
    co_await sleep_until(next);
    groups_.tick();
    work_.set();
    ++ticks_;
    if (ticks_ % config_.election_ticks == 0) greet();
    if (config_.planner && ticks_ % 20 == 0) place_replicas();
    if (ticks_ % 40 != 0) continue;
    for (const auto& [group, replica] : replicas_) {
      if (!replica->serves()) continue;
      executor_.spawn(report(group)).detach();
      if (bytes_in_[group] > config_.region_bytes) executor_.spawn(split_if_large(group)).detach();
    }
    if (ticks_ % 200 == 0 && rows_.changes() > 0) flusher_.flush();
  }
}

inline void Node::look_after(Replica& replica) {
  replica.door().look();
  const GroupId group = replica.region().group;
  if (replica.serves() || !replica.door().leads() || !busy_.insert(group).second) return;
  executor_.spawn(begin_to_lead(group, replica.door().glance().term)).detach();
}

// Reads that an earlier leader has answered are older than a timestamp that is taken now.
inline Task<void> Node::begin_to_lead(GroupId group, raft::Term term) {
  Result<mvcc::Timestamp, mvcc::Unreachable> now = co_await service_.timestamp();
  busy_.erase(group);
  if (now.has_value()) {
    store_.newest_read = std::max(store_.newest_read, now.value());
    if (Replica* const here = replica(group)) here->refreshed(term);
    co_await report(group);
  }
  work_.set();
}

inline Task<void> Node::report(GroupId group) {
  const Replica* const source = replica(group);
  if (source == nullptr || !source->serves()) co_return;
  Question news = ReportRegion{{source->region(), config_.id}};
  static_cast<void>(co_await service_.ask_map(std::move(news)));
}

// The leader of a region that was split stands for the new one too, once the others have heard of
// it: nobody has to wait for a time-out.
inline Task<void> Node::stand_for(GroupId group) {
  co_await sleep_for(config_.tick * (config_.heartbeat_ticks + 1));
  raft::Node* const node = groups_.find(group);
  // If the group has entries, somebody has led it. This election would break the promises that were
  // made to that leader (3i).
  if (node == nullptr || node->glance().leader != raft::no_node ||
      node->glance().last.index > raft::Index{1})
    co_return;
  raft::Message stand;
  stand.type = raft::MessageType::timeout_now;
  stand.to = config_.id;
  stand.term = node->glance().term;
  for (const NodeId other : config_.nodes)
    if (other != config_.id) stand.from = other;
  node->step(stand);
  work_.set();
}

// The search looks at all rows of the region, so it goes in steps. Between them the loop serves
// others, and a view is not kept, because an old one would hold up SQLite.
inline Task<void> Node::split_if_large(GroupId group) {
  if (replica(group) == nullptr) co_return;
  const Region region = replica(group)->region();
  bytes_in_[group] = 0;
  MiddleSearch search(region.keys, config_.region_bytes);
  while (!search.look(*rows_.view())) co_await sleep_for(std::chrono::milliseconds(1));
  if (!search.middle()) co_return;
  SplitRegion question{region.group, region.epoch, *search.middle()};
  static_cast<void>(co_await split(std::move(question)));
}

inline void Node::fail(NodeError::Kind kind, const std::string& what) {
  if (failure_) return;
  failure_ = NodeError{kind, what};
  calls_.close();
  if (hear_failure_) hear_failure_(*failure_);
}

inline Task<void> Node::hand_over() {
  const auto leads_any = [this] {
    return std::any_of(groups_.all().begin(), groups_.all().end(), [](const auto& each) {
      return each.second->glance().role == raft::Role::leader;
    });
  };
  for (int tries = 0; tries < 20 && config_.nodes.size() > 1 && leads_any(); ++tries) {
    for (const auto& [group, node] : groups_.all()) {
      const raft::Status status = node->status();
      if (status.role != raft::Role::leader) continue;
      const auto fitness = [&status](const raft::PeerStatus& peer) {
        return std::pair(status.configuration.is_voter(peer.id), peer.match_index);
      };
      const auto best =
          std::max_element(status.peers.begin(), status.peers.end(),
                           [&](const auto& a, const auto& b) { return fitness(a) < fitness(b); });
      if (best == status.peers.end()) continue;
      Replica* const region = replica(group);
      (region != nullptr ? region->door() : map_server_.door()).hand_over(best->id);
    }
    work_.set();
    co_await sleep_for(config_.tick);
  }
  static_cast<void>(co_await flusher_.flushed());
}

// Between two nodes of which neither leads, Raft has nothing to say.
inline void Node::greet() {
  for (const NodeId node : config_.nodes)
    if (node != config_.id) calls_.tell(node, {});
}

inline std::vector<NodeId> Node::silent() const {
  const Time past = around_.driver.now() - 2 * config_.tick * config_.election_ticks;
  std::vector<NodeId> silent;
  for (const NodeId node : config_.nodes) {
    const auto heard = heard_.find(node);
    if (node != config_.id && (heard == heard_.end() || heard->second < past))
      silent.push_back(node);
  }
  return silent;
}

inline NodeStatus Node::status() const {
  NodeStatus status;
  status.id = config_.id;
  status.routes = map_server_.routes();
  status.log_segments = log_->segment() - log_->first_segment() + 1;
  status.rows_in_memory = rows_.changes();
  status.clock_ahead_ms = day_.drift_ms();
  for (const auto& [group, node] : groups_.all()) {
    GroupStatus each;
    each.group = group;
    each.raft = node->status();
    each.applied = each.durable = map_server_.applied();
    if (const Replica* const here = replica(group)) {
      const auto durable = durable_.find(group);
      each.region = here->region();
      each.applied = here->applied().index;
      each.durable = durable == durable_.end() ? raft::Index{} : durable->second;
    }
    status.groups.push_back(std::move(each));
  }
  return status;
}

}  // namespace patina::cluster
