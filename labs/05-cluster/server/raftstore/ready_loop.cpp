// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/ready_loop.hpp>

#include <patina/timer.hpp>

namespace patina::cluster {

Task<void> ReadyLoop::run() {
  if (context_.config.patience.fails_over_fast) context_.executor.spawn(failover_.run()).detach();
  while (!is_stopped_) {
    co_await context_.work.wait();
    context_.groups.turn();
    pd_.look();
    for (const GroupId group : context_.groups.take_changed())
      if (Replica* const replica = replicas_.find(group)) after_turn(*replica);
    if (is_flush_due()) context_.flusher.flush();
  }
}

// A flush rewrites each SQLite page that it touches. Letting more small rows accumulate saves
// writes, because more of them share a page. So small rows get an extra allowance of memory. That
// allowance grows with the number of regions: a small store has few pages anyway, and large flushes
// would only make its file sizes fluctuate.
bool ReadyLoop::is_flush_due() const {
  const storage::LayeredEngine& rows = context_.rows;
  const MemoryLimits& memory = context_.config.memory;
  const std::uint64_t further_regions = std::max<std::size_t>(replicas_.all().size(), 1) - 1;
  const std::uint64_t extra =
      std::min<std::uint64_t>({rows.small_bytes(), memory.small_rows_bytes,
                               further_regions * context_.config.region_bytes / 2});
  return rows.changes() >= context_.config.flush_rows || rows.bytes() >= memory.flush_bytes + extra;
}

void ReadyLoop::apply(const Committed& committed) {
  raft::Node* const node = context_.groups.find(committed.group);
  Replica& replica = *replicas_.find(committed.group);
  const raft::Index last = last_index(committed);
  PATINA_ASSERT(committed.install == nullptr || replica.applied().index >= last,
                "a region's rows are here before Raft hears of them");
  for (const raft::Entry& entry : committed.entries)
    splitter_.on_written(committed.group, entry.data.size());
  for (ReplicaNote& child : replica.apply(committed.entries))
    if (replicas_.find(child.region.group) == nullptr)
      splitter_.create_child(std::move(child), replica.door().leads());
  if (last != raft::Index{}) node->applied(last);
  replica.door().on_reads(committed.reads);
}

void ReadyLoop::after_turn(Replica& replica) {
  replica.door().look();
  const GroupId group = replica.region().group;
  if (replica.serves() || !replica.door().leads() || !starting_.insert(group).second) return;
  context_.executor.spawn(start_leading(group, replica.door().glance().term)).detach();
}

Task<void> ReadyLoop::start_leading(GroupId group, raft::Term term) {
  Result<mvcc::Timestamp, mvcc::Unreachable> now = co_await context_.client.timestamp();
  starting_.erase(group);
  if (now.has_value()) {
    context_.store.newest_read = std::max(context_.store.newest_read, now.value());
    context_.store.recent.raise_floor(now.value());
    if (Replica* const here = replicas_.find(group)) here->refreshed(term);
    co_await replicas_.report(group);
  }
  context_.work.set();
}

void ReadyLoop::stop() {
  is_stopped_ = true;
  failover_.stop();
}

// Also waits briefly for this node's own requests to end. A transaction that the node left
// unfinished would block its keys until its locks expire.
Task<void> ReadyLoop::hand_over() {
  const NodeConfig& config = context_.config;
  failover_.say_goodbye();
  context_.client.open_transactions().stop();
  const auto is_busy = [&] {
    return (config.nodes.size() > 1 && leads_any()) ||
           !context_.client.asker().is_idle_for(config.tick);
  };
  for (int tries = 0; tries == 0 || (tries < 20 && is_busy()); ++tries) {
    transfer_leaders();
    co_await sleep_for(context_.config.tick);
  }
  static_cast<void>(co_await context_.flusher.flushed());
}

void ReadyLoop::transfer_leaders() {
  for (const auto& [group, node] : context_.groups.all()) transfer_leader(group, node->status());
  context_.work.set();
}

bool ReadyLoop::leads_any() const {
  for (const auto& [group, node] : context_.groups.all())
    if (node->glance().role == raft::Role::leader) return true;
  return false;
}

// Transfers the leadership to the live voter with the longest log.
void ReadyLoop::transfer_leader(GroupId group, const raft::Status& status) {
  if (status.role != raft::Role::leader || status.peers.empty()) return;
  const auto fitness = [&](const raft::PeerStatus& peer) {
    const bool is_up = !context_.client.asker().health().is_down(peer.id);
    return std::tuple(status.configuration.is_voter(peer.id), is_up, transport_.takes_part(peer.id),
                      peer.match_index);
  };
  const auto best =
      std::max_element(status.peers.begin(), status.peers.end(),
                       [&](const auto& a, const auto& b) { return fitness(a) < fitness(b); });
  Replica* const replica = replicas_.find(group);
  (replica != nullptr ? replica->door() : pd_).hand_over(best->id);
}

}  // namespace patina::cluster
