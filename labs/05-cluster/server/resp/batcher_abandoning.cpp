// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Batcher that takes abandoned submissions out of their lanes.
#include <server/resp/batcher.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/shared_submission.hpp>

#include <vector>

namespace patina::resp {

// Only time in a key's lane counts as waiting for a lock. Other lanes never wait for one: they move
// the commands on a locked key to that key's lane.
void Batcher::drop_abandoned(const LaneId& lane, Time now) {
  const bool waits_for_lock = lane.regions.empty() && !granted_.contains(lane);
  std::erase_if(lanes_.at(lane), [now, waits_for_lock](const SharedSubmission& shared) {
    const auto each = shared.borrow_mut();
    each->account(now, waits_for_lock);
    if (!each->is_given_up(now)) return false;
    each->done.set();
    return true;
  });
}

void Batcher::end_grant(const LaneId& lane, Time now) {
  if (granted_.erase(lane) == 0) return;
  for (const SharedSubmission& shared : lanes_.at(lane)) {
    const auto each = shared.borrow_mut();
    each->account(now, false);
  }
}

// Checks the queues periodically, because a lane may wait for a lock or a quorum for many seconds
// before it looks at its own queue again.
Task<void> Batcher::sweep_lanes() {
  while (!lanes_.empty()) {
    co_await sleep_for(Abandonment::check_period);
    const Time now = co_await time_now();
    for (const auto& [id, waiting] : lanes_) drop_abandoned(id, now);
  }
  is_sweeping_ = false;
}

}  // namespace patina::resp
