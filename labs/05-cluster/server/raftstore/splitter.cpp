// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/splitter.hpp>

#include <patina/timer.hpp>
#include <server/raftstore/middle_search.hpp>
#include <server/raftstore/snapshot_pages.hpp>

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
  // Limits the searches that run at once, because after a restart every region needs one.
  constexpr std::size_t searches_max = 8;
  const bool has_grown =
      written_bytes_[group] > std::max(context_.config.region_bytes, unsplit_bytes_[group]);
  const bool is_unmeasured = measured_[group] != replicas_.find(group)->region().epoch;
  const bool is_due = has_grown || (is_unmeasured && searching_.size() < searches_max);
  if (is_due && searching_.insert(group).second)
    context_.executor.spawn(split_if_large(group)).detach();
}

// The search reads the whole region, so it yields between steps. It keeps no view across a step,
// because an old view would block SQLite's checkpoint.
Task<void> Splitter::split_if_large(GroupId group) {
  const Replica* const here = replicas_.find(group);
  const Region region = here != nullptr ? here->region() : Region{};
  written_bytes_[group] = 0;
  MiddleSearch search(region.keys, context_.config.region_bytes);
  bool is_done = false;
  while (replicas_.find(group) != nullptr) {
    std::unique_ptr<storage::View> view = context_.rows.view();
    const bool is_last = search.look(*view);
    if (context_.store.has_failed(*view)) break;
    if ((is_done = is_last)) break;
    view.reset();
    co_await sleep_for(std::chrono::milliseconds(1));
  }
  // The versions of one key cannot be split apart. So if there is no split key, the next search
  // waits for more writes, in proportion to the region's size.
  if (is_done) unsplit_bytes_[group] = search.middle() ? 0 : search.bytes() / 2;
  measured_[group] = is_done && !search.middle() ? region.epoch : Epoch{};
  if (is_done && search.middle()) {
    SplitRegion request{region.group, region.epoch, *search.middle()};
    static_cast<void>(co_await split(std::move(request)));
  }
  searching_.erase(group);
}

void Splitter::forget(GroupId group) {
  written_bytes_.erase(group);
  unsplit_bytes_.erase(group);
  measured_.erase(group);
}

void Splitter::create_child(ReplicaNote child, bool is_leader) {
  const GroupId group = child.region.group;
  // This node got the child by a snapshot before it applied this split, and has been removed from
  // the child since. So do not recreate the child, and only delete its rows.
  if (context_.groups.left().count(group) > 0) {
    context_.flusher.ingest(deletion_of(child.region.keys), {}, {});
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
  // Do not campaign if the child has a leader, or has had one (its log goes beyond index 1). A
  // forced election could break that leader's lease (3i).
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
