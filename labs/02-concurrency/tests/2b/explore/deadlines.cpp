// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b under the explorer: a timed wait that is woken too early, and the cost of an uncontended lock.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/timed_wait.hpp>

#include <patina/condvar.hpp>
#include <patina/mutex.hpp>
#include <patina/raw_mutex.hpp>

#include <chrono>

using namespace testkit;

TEST_CASE("2b.35 A timed wait keeps its deadline if it is woken in vain", "[2b.35]") {
  for (const bool notifies : {false, true}) {
    step(notifies ? "do the same, with notifications"
                  : "wait in a loop for 300 ms, with spurious wake-ups");
    explore::explore({.plan = explore::Plan::random, .executions_max = 40}, [&] {
      const patina::Mutex<int> value(0);
      const patina::Condvar changed;
      const auto times_out = [&](std::chrono::milliseconds time) {
        const auto deadline = patina::rt::clock::now() + time;
        auto guard = value.lock().value();
        while (!changed.wait_until(guard, deadline)) continue;
        return true;
      };
      explore::check_timed_wait(times_out, [&] {
        if (notifies) changed.notify_all();
      });
    });
  }
}

TEST_CASE("2b.36 Locking a free lock makes no system call", "[2b.36]") {
  step("lock a new lock, and count the calls of park and unpark");
  explore::explore({.spurious_max = 0}, [] {
    patina::RawMutex mutex;
    mutex.lock();
    check(explore::futex_calls() == 0, "lock calls neither park nor unpark");
    mutex.unlock();
  });
}
