// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that spurious wake-ups neither shorten nor lengthen a timed wait.
//
// Interface (call it before any other wait in the explored body):
//   check_timed_wait(times_out)            a new thread calls times_out(300ms), which must wait for
//                                          that long, and return true iff it timed out
//   check_timed_wait(times_out, disturb)   also calls disturb() after 100 ms and after 250 ms
//
// Thread rule: only the body's own thread calls it.
#pragma once

#include <testkit/check.hpp>
#include <testkit/explore/clock.hpp>
#include <testkit/explore/held_clock.hpp>
#include <testkit/explore/thread.hpp>

#include <string>

namespace testkit::explore {

template <class TimesOut, class Disturb>
void check_timed_wait(TimesOut times_out, Disturb disturb, Where where = Where::current()) {
  using namespace std::chrono_literals;
  hold_clock_at(0ms, where);
  bool has_timed_out = false;
  Nanoseconds ended{};
  patina::rt::thread waiter([&] {
    has_timed_out = times_out(300ms);
    ended = now();
  });
  for (const auto time : {100ms, 250ms}) {
    hold_clock_at(time, where);
    step("at " + std::to_string(time.count()) + " ms, wake the thread in vain", where);
    disturb();
  }
  release_clock(where);
  waiter.join();
  step("the wait has ended at " + std::to_string(ended / 1ms) + " ms", where);
  check(!has_timed_out || ended >= 300ms, "a wait of 300 ms does not time out earlier", where);
  // An implementation may round its deadline up.
  check(ended <= 350ms, "a wait of 300 ms ends on time, however often it is woken", where);
}

template <class TimesOut>
void check_timed_wait(TimesOut times_out, Where where = Where::current()) {
  const auto nothing = [] {};
  testkit::explore::check_timed_wait(times_out, nothing, where);
}

}  // namespace testkit::explore
