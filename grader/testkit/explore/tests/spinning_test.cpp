// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that the explorer does not assume that another thread runs during a yield, a sleep or a
// long spin.
#include "litmus.hpp"

using namespace litmus;

namespace {

// Polls a flag up to `rounds` times with a pause in between, and then waits on a condition
// variable.
template <class Pause>
void spin_then_sleep(int rounds, Pause pause, bool waker_locks) {
  rt::mutex mutex;
  rt::condition_variable changed;
  Atomic is_ready(0);
  rt::thread waker([&] {
    std::unique_lock lock(mutex, std::defer_lock);
    if (waker_locks) lock.lock();
    is_ready.store(1);
    changed.notify_one();
  });
  for (int i = 0; i < rounds && is_ready.load() == 0; ++i) pause();
  std::unique_lock lock(mutex);
  while (is_ready.load() == 0) changed.wait(lock);
  lock.unlock();
  waker.join();
}

TEST_CASE("A lost wakeup is found behind any number of yields, sleeps or bare spins") {
  const auto sleep = [] { rt::this_thread::sleep_for(std::chrono::milliseconds(1)); };
  void (*const pauses[])() = {[] { rt::this_thread::yield(); }, [] { rt::spin_hint(); }, sleep,
                              [] {}};
  for (const auto pause : pauses) {
    for (const int rounds : {1, 40, 200}) {
      CHECK(found_in([=] { spin_then_sleep(rounds, pause, false); }) == Kind::lost_wakeup);
      CHECK(found_in([=] { spin_then_sleep(rounds, pause, true); }) == Kind::none);
    }
  }
}

TEST_CASE("A yield does not make the other thread run, and hides no order around it") {
  const auto body = [] {
    Atomic x(0), y(0);
    rt::thread other([&] { x.store(1), y.store(1); });
    rt::this_thread::yield();
    rt::this_thread::yield();
    const int first = x.load();
    seen(first, y.load());
    other.join();
  };
  CHECK(outcomes_of(body) == Outcomes{"00", "01", "10", "11"});
  CHECK(explore::explore(quiet(), body).outcomes == Outcomes{"00", "01", "10", "11"});
}

TEST_CASE("A loop that waits for ever is explored completely, and is no livelock") {
  const Result result = explore::explore(quiet(), [] {
    Atomic flag(0);
    threads(
        [&] {
          while (flag.load(acquire) == 0) rt::spin_hint();
        },
        [&] { flag.store(1, release); });
  });
  CHECK(!result.has_failed());
  CHECK(result.is_exhausted);
}

TEST_CASE("Polling under a mutex ends, and the result does not claim to be complete") {
  const Result result = explore::explore(quiet(), [] {
    rt::mutex mutex;
    bool is_done = false;
    const auto poll = [&] {
      for (;;) {
        const std::lock_guard lock(mutex);
        if (is_done) break;
      }
    };
    threads(poll, poll, [&] {
      const std::lock_guard lock(mutex);
      is_done = true;
    });
  });
  CHECK(!result.has_failed());
  CHECK(!result.is_exhausted);
  CHECK(!result.unseen.empty());
}

TEST_CASE("The choices of a run in which a thread spins on say so, and are the same each time") {
  const auto body = [] {
    spin_then_sleep(
        40, [] { rt::spin_hint(); }, false);
  };
  const Result first = explore::explore(quiet(), body);
  CHECK(first.choices.starts_with("unfair "));
  CHECK(explore::explore(quiet(), body).choices == first.choices);
}

}  // namespace
