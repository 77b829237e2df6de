// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/replica_set.hpp>

namespace patina::cluster {

ReplicaSet::~ReplicaSet() = default;

Replica* ReplicaSet::find(GroupId group) const {
  const auto found = replicas_.find(group);
  return found == replicas_.end() ? nullptr : found->second.get();
}

void ReplicaSet::add(ReplicaNote note) {
  const NodeConfig& config = context_.config;
  const GroupId group = note.region.group;
  auto replica =
      std::make_unique<Replica>(std::move(note), context_.store, context_.groups, context_.work);
  if (config.has_leases) replica->door().use_leases(context_.driver, lease_length(config));
  follower_reads_.try_emplace(group, *replica, context_.calls, context_.executor, context_.driver,
                              config.patience.attempt);
  replicas_.emplace(group, std::move(replica));
}

void ReplicaSet::create(ReplicaNote note, const raft::HardState& vote) {
  auto base = std::make_shared<const raft::Snapshot>(
      raft::Snapshot{note.applied.index, note.applied.term, note.members, {}});
  context_.groups.begin(note.region.group, std::move(base), vote);
  add(std::move(note));
}

void ReplicaSet::remove(GroupId group) {
  find(group)->door().close();
  context_.groups.remove(group);
  retired_.push_back({context_.driver.now() + 3 * context_.config.patience.request,
                      std::move(replicas_.extract(group).mapped()),
                      follower_reads_.extract(group)});
}

void ReplicaSet::drop_retired(Time now) {
  std::erase_if(retired_, [now](const Retired& each) { return each.until < now; });
}

Task<void> ReplicaSet::report(GroupId group) {
  const Replica* const source = find(group);
  if (source == nullptr || !source->serves()) co_return;
  Question news = ReportRegion{{source->region(), context_.config.id}};
  static_cast<void>(co_await context_.client.ask_map(std::move(news)));
}

}  // namespace patina::cluster
