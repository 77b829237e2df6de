// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DiskWatch: notices that the node's disk has stalled. It is the Offload for the node's background
// jobs, which write to SQLite and to the identity file, and it passes them on to the real one.
//
// Interface:
//   watch.tick(syncs, is_backlogged)   call it at each tick of the node
//   watch.is_hung()                    has a sync of the WAL or a background job run for too long?
//   watch.must_hand_over()             should the node transfer its leaderships at this tick?
//
// Raft does not replace a leader whose disk hangs, because that leader still sends heartbeats. But
// it cannot admit a peer that has restarted (peer_gate.hpp), so its group may lack a quorum
// although a majority is healthy. The node does not exit: a disk may come back, or be shared.
// Time is counted in ticks, so the time in which the machine was suspended does not count.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/offload.hpp>
#include <server/raftstore/sync_progress.hpp>

#include <cstdint>
#include <functional>
#include <memory>

namespace patina::cluster {

class DiskWatch final : public Offload {
 public:
  explicit DiskWatch(Offload& background) : background_(background) {}

  void start(std::function<void()> work, std::function<void()> then) override;
  void look() override { background_.look(); }

  void tick(const SyncProgress& syncs, bool is_backlogged);
  [[nodiscard]] bool is_hung() const { return hung_ticks_ > 0; }
  [[nodiscard]] bool must_hand_over() const;

 private:
  struct Jobs {
    std::uint64_t unfinished = 0;
    std::uint64_t running_ticks = 0;  // of the oldest one
  };

  Offload& background_;
  std::shared_ptr<Jobs> jobs_ = std::make_shared<Jobs>();  // a job may outlive this object
  std::uint64_t hung_ticks_ = 0;
  std::uint64_t backlogged_ticks_ = 0;
};

}  // namespace patina::cluster
