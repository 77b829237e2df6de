// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "livelock.hpp"

#include <testkit/arena.hpp>

#include "search.hpp"
#include "spinning.hpp"

namespace testkit::explore {
namespace {

// The overtime also ends when a thread's own counter in its vector clock exceeds this value. That
// counter is an Epoch, which has only 16 bits and must not overflow.
constexpr Epoch overtime_epoch_max = 32'000;
constexpr std::uint32_t period_steps = 256;

[[noreturn]] void fail_livelock() {
  const OutsideArena outside;
  if (sleep_watch.is_awaited)
    overtime.suspicion = "a thread that has to wait keeps running: it spins, and never sleeps";
  fail(Kind::livelock, overtime.suspicion, me().sleep_where);
}

Mask lock_holders() {
  Mask holders = 0;
  for (std::uint32_t i = 0; i < world.lock_count; ++i) {
    const LockRecord& lock = world.locks[i];
    holders |= lock.owner >= 0 ? bit(lock.owner) : lock.sharers;
  }
  return holders;
}

// If the scheduler chose uniformly, a lock that several threads poll would hardly ever be free. So
// in every second period of `period_steps` steps, the threads that hold locks run first. They leave
// their critical sections, which lets a writer or a try_lock get the lock.
Mask fair_candidates() {
  if (overtime.steps / period_steps % 2 != 0) return world.enabled;
  const Mask holders = world.enabled & lock_holders();
  return holders != 0 ? holders : world.enabled;
}

}  // namespace

[[gnu::cold, gnu::noinline]] void suspect_livelock(const char* why) {
  overtime.suspicion = why;
  if (overtime.is_skipped) fail_livelock();
  world.endless = 0;
}

int pick_in_overtime() {
  const std::uint32_t step = ++overtime.steps;
  if (step > world.options.steps_max || me().clock.at[world.current] > overtime_epoch_max)
    fail_livelock();
  // Polling threads that keep changing shared state never become idle. Thread 0 may be waiting for
  // all others to become idle (await_quiescence), so it is resumed anyway once half of the overtime
  // has passed.
  const bool gives_up = step > world.options.steps_max / 2 && !sleep_watch.is_awaited;
  if (is_quiescent() || gives_up) stop_lingering();
  if (world.enabled == 0) fail_deadlock();
  return draw_from(fair_candidates(), world.steps + step);
}

}  // namespace testkit::explore
