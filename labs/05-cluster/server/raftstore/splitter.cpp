// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/splitter.hpp>

#include <patina/timer.hpp>
#include <server/raftstore/middle_search.hpp>
#include <server/raftstore/region_rows.hpp>

namespace patina::cluster {

Task<Reply> Splitter::split(SplitRegion request) {
  Replica* const parent = replicas_.find(request.group);
  if (parent == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
  if (!parent->serves()) co_return parent->door().why_not();
  Question new_group = NewGroup{};
  Result<Reply, mvcc::Unreachable> id = co_await context_.client.ask_map(std::move(new_group));
  const auto* const right = id.has_value() ? std::get_if<GroupId>(&id.value()) : nullptr;
  if (right == nullptr) co_return trouble_of(Trouble::Kind::not_ready);
  Reply reply = co_await parent->split(std::move(request), *right);
  if (std::holds_alternative<std::vector<Region>>(reply)) {
    context_.executor.spawn(replicas_.report(parent->region().group)).detach();
    if (const Replica* const child = replicas_.find(*right))
      reply = std::vector<Region>{parent->region(), child->region()};
  }
  co_return reply;
}

void Splitter::check_size(GroupId group) {
  if (written_bytes_[group] > context_.config.region_bytes)
    context_.executor.spawn(split_if_large(group)).detach();
}

// The search reads the whole region, so it yields between steps. It keeps no view across a step,
// because an old view would block SQLite's checkpoint.
Task<void> Splitter::split_if_large(GroupId group) {
  if (replicas_.find(group) == nullptr) co_return;
  const Region region = replicas_.find(group)->region();
  written_bytes_[group] = 0;
  MiddleSearch search(region.keys, context_.config.region_bytes);
  while (!search.look(*context_.rows.view())) co_await sleep_for(std::chrono::milliseconds(1));
  if (!search.middle()) co_return;
  SplitRegion request{region.group, region.epoch, *search.middle()};
  static_cast<void>(co_await split(std::move(request)));
}

void Splitter::create_child(ReplicaNote child, bool is_leader) {
  const GroupId group = child.region.group;
  if (context_.groups.left().count(group) > 0) {  // it came before its parent did, and has left
    const auto cleared = context_.rows.write(clearing(*context_.rows.view(), child.region.keys));
    PATINA_ASSERT(cleared.has_value(), "rows leave the memory of the engine");
    return;
  }
  if (auto log = recovered_.extract(group)) {
    context_.groups.add(group, log.mapped());
    replicas_.add(std::move(child));
  } else {
    replicas_.create(std::move(child));
  }
  if (is_leader) context_.executor.spawn(campaign(group)).detach();
}

// The parent's leader campaigns in the child as soon as the followers have applied the split, so
// that no client waits for an election timeout.
Task<void> Splitter::campaign(GroupId group) {
  const NodeConfig& config = context_.config;
  co_await sleep_for(config.tick * (config.heartbeat_ticks + 1));
  raft::Node* const node = context_.groups.find(group);
  // A group with entries has had a leader, whose lease this election would break (3i).
  if (node == nullptr || node->glance().leader != raft::no_node ||
      node->glance().last.index > raft::Index{1})
    co_return;
  raft::Message timeout_now;
  timeout_now.type = raft::MessageType::timeout_now;
  timeout_now.to = config.id;
  timeout_now.term = node->glance().term;
  for (const NodeId other : config.nodes)
    if (other != config.id) timeout_now.from = other;
  node->step(timeout_now);
  context_.work.set();
}

}  // namespace patina::cluster
