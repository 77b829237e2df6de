// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for tests on real threads and the real kernel, whose verdict must not change if the
// process is stopped for a while (Ctrl-Z) or the machine is overloaded.
//
// Interface:
//   eventually(condition, limit)   yields until the condition holds; false if it does not in time
//   despite_signals(attempt)       true iff attempt() succeeds; retries if a signal may be to blame
// Thread rule: any thread may call them.
#pragma once

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <thread>

namespace testkit {

// A yield counts as at most 4 ms (one time slice) towards the limit, however long it really took.
// So a pause of the process uses up almost none of the limit, and under any load this thread yields
// at least 250 times for each second of the limit.
template <class Condition>
bool eventually(Condition holds, std::chrono::nanoseconds limit = std::chrono::seconds(4)) {
  constexpr std::chrono::nanoseconds time_slice = std::chrono::milliseconds(4);
  auto before = std::chrono::steady_clock::now();
  while (!holds()) {
    if (limit.count() <= 0) return false;
    std::this_thread::yield();
    const auto now = std::chrono::steady_clock::now();
    limit -= std::min(now - before, time_slice);
    before = now;
  }
  return true;
}

// When a stopped process continues, epoll_wait fails with EINTR even without a signal handler. A
// failed attempt is repeated if errno has any error, not just EINTR, because a later call in the
// attempt may have overwritten errno.
template <class Attempt>
bool despite_signals(Attempt attempt) {
  constexpr int attempts_max = 20;
  for (int i = 0; i < attempts_max; ++i) {
    errno = 0;
    if (attempt()) return true;
    if (errno == 0) break;
  }
  return false;
}

}  // namespace testkit
