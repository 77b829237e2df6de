// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/disk_watch.hpp>

#include <server/node/periods.hpp>

#include <utility>

namespace patina::cluster {

void DiskWatch::start(std::function<void()> work, std::function<void()> then) {
  ++jobs_->unfinished;
  background_.start(std::move(work), [jobs = jobs_, finish = std::move(then)] {
    --jobs->unfinished;
    jobs->running_ticks = 0;
    finish();
  });
}

void DiskWatch::tick(const SyncProgress& syncs, bool is_backlogged) {
  if (jobs_->unfinished > 0) ++jobs_->running_ticks;
  const bool hangs =
      syncs.running_ticks() >= hung_sync_ticks || jobs_->running_ticks >= hung_job_ticks;
  hung_ticks_ = hangs ? hung_ticks_ + 1 : 0;
  backlogged_ticks_ = is_backlogged ? backlogged_ticks_ + 1 : 0;
}

// A transfer can fail, and blocks writes while it runs. So it is repeated, but not at every tick.
bool DiskWatch::must_hand_over() const {
  return hung_ticks_ % stall_ticks == 1 || backlogged_ticks_ % stall_ticks == stall_ticks - 1;
}

}  // namespace patina::cluster
