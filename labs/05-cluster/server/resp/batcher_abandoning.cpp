// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Batcher that takes abandoned submissions out of their lanes.
#include <server/resp/batcher.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/shared_submission.hpp>

#include <vector>

namespace patina::resp {

void Batcher::drop_abandoned(Queue& waiting, Time now) {
  std::erase_if(waiting, [now](const SharedSubmission& shared) {
    const auto each = shared.borrow_mut();
    if (!each->is_given_up(now)) return false;
    each->done.set();
    return true;
  });
}

// A lane may wait for a lock or a quorum for many seconds before it looks at its queue again.
Task<void> Batcher::sweep_lanes() {
  while (!lanes_.empty()) {
    co_await sleep_for(Abandonment::check_period);
    const Time now = co_await time_now();
    for (auto& [id, waiting] : lanes_) drop_abandoned(waiting, now);
  }
  is_sweeping_ = false;
}

}  // namespace patina::resp
