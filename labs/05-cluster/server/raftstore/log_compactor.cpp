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
  for (const auto& [group, note] : snapshots_.installing())
    notes["region/" + to_string(group)] = note_of(note);
  for (const auto& [group, replica] : replicas_.all()) {
    notes["region/" + to_string(group)] = replica->note();
    flushing_[group] = replica->applied().index;
  }
  return notes;
}

void LogCompactor::end_flush(raft::Index pd_applied, std::string pd_state) {
  Groups& groups = context_.groups;
  durable_ = flushing_;
  for (const auto& [group, index] : durable_)
    if (groups.find(group) != nullptr) groups.compact(group, compact_index(group, index), {});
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

// Entries are cheaper than a snapshot for a follower that lags a little. A leader therefore keeps
// what such followers lack, and every replica keeps a margin.
raft::Index LogCompactor::compact_index(GroupId group, raft::Index flushed) const {
  static constexpr std::uint64_t margin = 1024;
  const raft::Status status = context_.groups.find(group)->status();
  raft::Index index = std::min(flushed, status.applied);
  for (const raft::PeerStatus& peer : status.peers)
    if (peer.match_index + 16 * margin > index) index = std::min(index, peer.match_index);
  index = std::min(index, snapshots_.oldest_sent(group).value_or(index));
  return index.value() > margin ? index - margin : raft::Index{};
}

}  // namespace patina::cluster
