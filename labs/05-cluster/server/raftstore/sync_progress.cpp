// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/sync_progress.hpp>

#include <algorithm>
#include <utility>

namespace patina::cluster {

void SyncProgress::on_sync_begun() {
  syncing_ = std::exchange(waiting_, {});
  begun_at_ = now_;
}

void SyncProgress::on_sync_ended() {
  syncing_.clear();
  last_ticks_ = running_ticks();
  ended_at_ = now_;
  begun_at_.reset();
}

void SyncProgress::tick() { ++now_; }

void SyncProgress::on_election_stalled() { stalled_at_ = now_; }

std::optional<raft::Index> SyncProgress::first_unsynced(GroupId group) const {
  for (const auto* const entries : {&syncing_, &waiting_})
    if (const auto found = entries->find(group); found != entries->end()) return found->second;
  return std::nullopt;
}

raft::Ticks SyncProgress::running_ticks() const { return now_ - begun_at_.value_or(now_); }

raft::Ticks SyncProgress::recent_ticks() const {
  return std::max(running_ticks(), now_ - ended_at_ < memory_ticks ? last_ticks_ : 0);
}

raft::Ticks SyncProgress::stalling_ticks() const {
  return stalled_at_ && now_ - *stalled_at_ < memory_ticks ? recent_ticks() : 0;
}

}  // namespace patina::cluster
