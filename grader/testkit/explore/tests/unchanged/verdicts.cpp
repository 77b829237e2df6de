// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the explorer's verdicts: a spin loop hides no bug, and an incomplete search is reported.
#include <atomic>
#include <cassert>
#include <condition_variable>
#include <cstring>
#include <mutex>
#include <vector>

#include "expect.hpp"

namespace unchanged {
namespace {

template <int rounds, bool yields, bool waker_locks>
void spin_and_sleep() {
  std::atomic<bool> is_ready = false;
  std::mutex mutex;
  std::condition_variable changed;
  const std::jthread waker([&] {
    const auto lock = waker_locks ? std::unique_lock(mutex) : std::unique_lock<std::mutex>();
    is_ready = true, changed.notify_one();
  });
  for (int i = 0; i < rounds && !is_ready; ++i)
    if (yields) std::this_thread::yield();
  std::unique_lock lock(mutex);
  while (!is_ready) changed.wait(lock);
}

void test_waiting() {
  expect(Kind::lost_wakeup, "behind one yield", spin_and_sleep<1, true, false>);
  expect(Kind::lost_wakeup, "behind 10,000 yields", spin_and_sleep<10'000, true, false>);
  expect(Kind::lost_wakeup, "behind 10,000 spins", spin_and_sleep<10'000, false, false>);
  expect_true(expect(Kind::none, "and fixed", spin_and_sleep<10'000, true, true>).is_exhausted,
              "a long spin is explored completely");
  expect(Kind::check, "a sleep is no synchronisation", [] {
    std::atomic<bool> is_done = false;
    const std::jthread other([&] { is_done = true; });
    std::this_thread::sleep_for(std::chrono::seconds(1));
    check(is_done, "the other thread has run");
  });
  expect(Kind::livelock, "a spin on what nobody changes", [] {
    const std::atomic<bool> is_done = false;
    while (!is_done) continue;
  });
  const Result polled = expect(Kind::none, "polling under a mutex", [] {
    std::mutex mutex;
    bool is_done = false;
    const std::jthread poller([&] {
      for (;;) {
        const std::lock_guard lock(mutex);
        if (is_done) break;
      }
    });
    const std::lock_guard lock(mutex);
    is_done = true;
  });
  expect_true(!polled.is_exhausted && !polled.unseen.empty(), "has more orders than were tried");
}

void test_loops_without_an_end() {
  const Result cut =
      expect(Kind::none, "behind 40,000 spins", spin_and_sleep<40'000, false, false>);
  expect_true(!cut.is_exhausted && cut.unseen.size() == 1 &&
                  cut.unseen[0].find("spins_max") != std::string::npos,
              "a spin that was cut off is told of");
  const Result stuck = expect(Kind::none, "a spin that never gives up", [] {
    std::atomic<bool> is_done = false;
    const std::jthread other([&] { is_done = true; });
    while (!is_done) std::this_thread::yield();
  });
  expect_true(stuck.is_exhausted, "is explored completely");
  expect(Kind::race, "a new thread spins on a plain flag", [] {
    volatile bool stops = false;
    const std::jthread worker([&] {
      while (!stops) continue;
    });
    stops = true;
  });
  expect(Kind::race, "a loop reads through libc alone", [] {
    static char word[] = "no";
    const std::jthread worker([] {
      while (std::strlen(word) == 2) continue;
    });
    word[0] = '\0';
  });
  expect(Kind::race, "a running thread works until a plain flag is set", [] {
    std::atomic<int> steps = 0;
    volatile bool stops = false;
    long work = 0;
    const std::jthread worker([&] {
      for (++steps; !stops;) ++work;
    });
    ++steps, ++steps;
    stops = true;
  });
  const auto compute_beside = [] {
    const std::jthread worker([] {
      std::vector<int> numbers(1);
      for (int i = 0; i < 300'000; ++i) numbers[0] += 1;
    });
  };
  Options brief = quiet();
  brief.steps_total_max = 200'000;
  expect(Kind::none, "a long computation is no endless loop", compute_beside, brief);
}

constexpr int racy_line = __LINE__ + 1;
void write_racily(int& value) { value = 1; }

void race_and_then_fail() {
  int value = 0;
  std::atomic<int> count = 0;
  const auto act = [&] { write_racily(value), count = count + 1; };
  together(act, act);
  check(count == 2, "both are counted");
}

void test_suppressions() {
  Options options = quiet();
  options.accepted_races = {"verdicts.cpp:" + std::to_string(racy_line / 10), "other.cpp"};
  expect(Kind::race, "another place suppresses nothing", race_and_then_fail, options);
  options.accepted_races = {"verdicts.cpp:" + std::to_string(racy_line)};
  expect(Kind::check, "the search goes on behind an accepted race", race_and_then_fail, options);
  const auto race = [] {
    int value = 0;
    together([&] { write_racily(value); }, [&] { write_racily(value); });
  };
  expect_true(!expect(Kind::none, "an accepted race", race, options).is_exhausted,
              "leaves the result incomplete");
}

void count_to_nine() {
  std::atomic<int> count = 0;
  const auto add = [&] { ++count, ++count, ++count; };
  together(add, add, add);
}

void test_plans() {
  Options options = quiet();
  options.plan = testkit::explore::Plan::exhaustive;
  const Result all = expect(Kind::none, "nine additions", count_to_nine, options);
  options = quiet();
  options.executions_max = all.executions + all.pruned;
  const Result usual = expect(Kind::none, "nine additions", count_to_nine, options);
  expect_true(all.is_exhausted && usual.is_exhausted && usual.executions == all.executions,
              "the default plan completes what the exhaustive one does, with the same budget");
  const Result first = expect(Kind::race, "a race", race_and_then_fail);
  expect_true(first.choices == expect(Kind::race, "a race", race_and_then_fail).choices,
              "an exploration is deterministic");
}

}  // namespace

void test_verdicts() {
  test_waiting();
  test_loops_without_an_end();
  test_suppressions();
  test_plans();
  expect(Kind::assertion, "assert", [] { assert(std::thread::hardware_concurrency() != 2); });
  expect(Kind::exception, "an exception leaves a thread", [] { together([] { throw 1; }); });
  expect(Kind::crash, "a thread is not joined", [] { const std::thread forgotten([] {}); });
}

}  // namespace unchanged
