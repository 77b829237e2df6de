// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/log_compactor.hpp>

namespace patina::cluster {

void LogCompactor::start() {
  for (const auto& [group, replica] : replicas_.all()) durable_[group] = replica->applied().index;
}

storage::Notes LogCompactor::begin_flush() {
  storage::Notes notes;
  for (const auto& [group, left] : context_.groups.left()) {
    notes["region/" + to_string(group)] = "";
    notes["left/" + to_string(group)] = note_of(group, left.vote, left.last);
  }
  for (const auto& [group, replica] : replicas_.all()) {
    notes["region/" + to_string(group)] = replica->note();
    flushing_[group] = replica->applied().index;
  }
  return notes;
}

void LogCompactor::end_flush(raft::Index pd_applied, std::string pd_state, std::uint64_t segments) {
  Groups& groups = context_.groups;
  durable_ = flushing_;
  // If the WAL has grown long, keep nothing for lagging followers. Otherwise a few entries for a
  // dead follower of an idle region would keep old segments alive, and all regions share those.
  const std::uint64_t log_bytes = context_.config.memory.log_bytes;
  const bool is_long = segments > 2 + 3 * log_bytes / context_.config.segment_bytes;
  std::uint64_t spare_bytes = is_long ? 0 : log_bytes / 4 * 3;
  for (const auto& [group, index] : durable_)
    if (groups.find(group) != nullptr)
      groups.compact(group, compact_index(group, index, spare_bytes), {});
  if (pd_applied != raft::Index{})
    groups.compact(map_group, pd_applied, raft::Bytes(std::move(pd_state)));
  groups.cut_log();
  context_.work.set();
}

raft::Index LogCompactor::durable(GroupId group) const {
  const auto found = durable_.find(group);
  return found == durable_.end() ? raft::Index{} : found->second;
}

void LogCompactor::forget(GroupId group) {
  durable_.erase(group);
  flushing_.erase(group);
}

// For a follower that lags a little, entries are cheaper than a snapshot. So a leader keeps the
// entries that such followers lack, and every replica keeps a margin of recent entries.
raft::Index LogCompactor::compact_index(GroupId group, raft::Index flushed,
                                        std::uint64_t& spare_bytes) const {
  static constexpr std::uint64_t margin = 1024, margin_bytes = 256 << 10, entry_overhead = 64;
  const raft::Node& node = *context_.groups.find(group);
  const raft::Status status = node.status();
  const auto size_of = [&node](raft::Index i) {
    return node.entry(i).data.size() + entry_overhead;
  };
  std::vector<SnapshotSender::Need> needs = snapshots_.needs(group);
  for (const raft::PeerStatus& peer : status.peers)
    if (peer.match_index + 16 * margin > flushed) needs.push_back({peer.match_index, false});
  std::sort(needs.begin(), needs.end(), [](auto a, auto b) { return a.after > b.after; });

  raft::Index index = std::min(flushed, status.applied);
  for (const SnapshotSender::Need& need : needs) {
    if (need.after >= index || need.after < status.snapshot_index) continue;
    std::uint64_t bytes = 0;
    for (raft::Index i = index; i > need.after; i = i - 1) bytes += size_of(i);
    if (bytes > spare_bytes && !need.holds_log) continue;
    if (bytes > spare_bytes) replicas_.find(group)->set_throttled(true);
    spare_bytes -= std::min(spare_bytes, bytes);
    index = need.after;
  }
  std::uint64_t room =
      std::min(margin_bytes, context_.config.memory.log_bytes / 4 / durable_.size());
  for (std::uint64_t kept = 0; kept < margin && index > status.snapshot_index; ++kept) {
    if (size_of(index) > room) break;
    room -= size_of(index);
    index = index - 1;
  }
  return index;
}

}  // namespace patina::cluster
