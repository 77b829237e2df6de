// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A clock that only the test advances. Each advance wakes all sleeping threads spuriously. Each of
// them then waits again, and reachable_deadline() compares its deadline with the new time.
#include <testkit/explore.hpp>
#include <testkit/explore/held_clock.hpp>

#include "schedule.hpp"

#include <algorithm>
#include <utility>

namespace testkit::explore {

Nanoseconds reachable_deadline(Nanoseconds deadline) {
  return sleep_watch.is_clock_held && deadline > world.now ? Nanoseconds::max() : deadline;
}

void hold_clock_at(std::chrono::nanoseconds time, std::source_location where) {
  await_sleep_of_others(where);
  sleep_watch.is_clock_held = true;
  world.now = std::max(world.now, time);
  world.enabled |= std::exchange(world.dreaming, 0);
  note_change();
}

void release_clock(std::source_location where) {
  hold_clock_at(world.now, where);
  sleep_watch.is_clock_held = false;
}

}  // namespace testkit::explore
