// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b under the explorer: guards in two threads, and waiting for a change.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/condvar.hpp>
#include <patina/mutex.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rt/thread.hpp>

#include <chrono>
#include <optional>

using namespace testkit;
using patina::Condvar;
using patina::Mutex;
using patina::rt::thread;

// How many of what is waited for are there.
struct Stock {
  patina::rt::cell<int> pieces{0};
};
static bool is_empty(const Stock& stock) { return stock.pieces.get() == 0; }

TEST_CASE("2b.37 Two threads with guards of one Mutex never use its value at the same time",
          "[2b.37]") {
  step("let two threads lock, take the guard out of the Result, and add 1");
  explore::explore([] {
    const Mutex<Stock> stock;
    const auto add = [&] {
      auto guard = stock.lock().value();
      guard->pieces.set(guard->pieces.get() + 1);
    };
    thread other(add);
    add();
    other.join();
    auto guard = stock.lock().value();
    testkit::check(guard->pieces.get() == 2, "no addition is lost");
  });
}

TEST_CASE(
    "2b.20 A waiting thread is woken, whether the notification comes before or after the unlock",
    "[2b.20]") {
  for (const bool holds_the_lock : {true, false}) {
    step(holds_the_lock ? "notify before the unlock" : "notify after the unlock");
    explore::explore([holds_the_lock] {
      const Mutex<Stock> stock;
      const Condvar changed;
      thread other([&] {
        auto guard = std::optional(stock.lock().value());
        (*guard)->pieces.set(1);
        if (!holds_the_lock) guard.reset();
        changed.notify_one();
      });
      {
        auto guard = stock.lock().value();
        changed.wait_while(guard, is_empty);
        testkit::check(guard->pieces.get() == 1,
                       "a thread that returns from wait_while finds its condition true");
      }
      other.join();
    });
  }
}

TEST_CASE(
    "2b.21 A woken thread checks its condition again, because another thread may have been faster",
    "[2b.21]") {
  step("put two pieces, one after the other, and take one in each of two threads");
  explore::explore([] {
    const Mutex<Stock> stock;
    const Condvar changed;
    const auto take = [&] {
      auto guard = stock.lock().value();
      changed.wait_while(guard, is_empty);
      const int left = guard->pieces.get() - 1;
      testkit::check(left >= 0, "a thread that returns from wait_while finds its condition true");
      guard->pieces.set(left);
    };
    thread second(take);
    for (int i = 0; i < 2; ++i) {
      auto guard = stock.lock().value();
      guard->pieces.set(guard->pieces.get() + 1);
      changed.notify_one();
    }
    take();
    second.join();
  });
}

TEST_CASE("2b.22 notify_all wakes every thread that waits", "[2b.22]") {
  step("let two threads wait for one change");
  explore::explore([] {
    const Mutex<Stock> stock;
    const Condvar changed;
    const auto wait = [&] {
      auto guard = stock.lock().value();
      changed.wait_while(guard, is_empty);
    };
    thread second(wait), third(wait);
    {
      auto guard = stock.lock().value();
      guard->pieces.set(1);
    }
    changed.notify_all();
    second.join();
    third.join();
  });
  step("let two threads wait on one Condvar, each with a Mutex of its own");
  explore::explore({.plan = explore::Plan::random, .executions_max = 100}, [] {
    const Mutex<Stock> stocks[2];
    const Condvar changed;
    const auto wait = [&](int index) {
      auto guard = stocks[index].lock().value();
      changed.wait_while(guard, is_empty);
    };
    thread second(wait, 0), third(wait, 1);
    for (const Mutex<Stock>& stock : stocks) stock.with([](Stock& held) { held.pieces.set(1); });
    changed.notify_all();
    second.join();
    third.join();
  });
}

TEST_CASE("2b.23 A timed wait ends, notified or not, and holds the lock in either case",
          "[2b.23]") {
  step("wait for a second while the other thread changes the value and notifies");
  explore::explore([] {
    const Mutex<Stock> stock;
    const Condvar changed;
    thread other([&] {
      stock.with([](Stock& held) { held.pieces.set(1); });
      changed.notify_one();
    });
    {
      const auto deadline = patina::rt::clock::now() + std::chrono::seconds(1);
      auto guard = stock.lock().value();
      bool has_run_out = false;
      while (!has_run_out && is_empty(*guard)) has_run_out = changed.wait_until(guard, deadline);
      testkit::check(has_run_out || !is_empty(*guard), "the wait had a reason to end");
      testkit::check(!stock.try_lock().has_value(), "a thread holds the lock after its wait");
      guard->pieces.set(2);
    }
    other.join();
  });
}

// "a thread that changes the value under the lock, and then notifies, ... wakes every thread that
// saw the old value". That also holds after a timeout and a notification have met.
static void notify_at_the_deadline() {
  const Mutex<bool> is_set(false);
  const Condvar changed;
  thread other([&] {
    auto guard = is_set.lock().value();
    patina::rt::this_thread::sleep_for(std::chrono::seconds(2));
    changed.notify_one();
    changed.wait_while(guard, [](bool value) { return !value; });
  });
  {
    auto guard = is_set.lock().value();
    const auto deadline = patina::rt::clock::now() + std::chrono::seconds(1);
    static_cast<void>(changed.wait_until(guard, deadline));
    *guard = true;
    changed.notify_all();
  }
  other.join();
}

TEST_CASE("2b.31 A notification ends a timed wait, which says that its time ran out only if it did",
          "[2b.31]") {
  using patina::rt::clock;
  step("wait for a second, while another thread sets the value and notifies");
  const auto wait_and_notify = [] {
    const Mutex<bool> is_set(false);
    const Condvar changed;
    thread other([&] {
      is_set.with([](bool& value) { value = true; });
      changed.notify_one();
    });
    {
      auto guard = is_set.lock().value();
      const auto deadline = clock::now() + std::chrono::seconds(1);
      bool has_run_out = false;
      while (!*guard && !has_run_out) has_run_out = changed.wait_until(guard, deadline);
      check(!has_run_out || clock::now() >= deadline,
            "wait_until returns true only when the deadline has passed");
    }
    other.join();
  };
  if (explore::explore({.steps_total_max = 100'000}, wait_and_notify).has_failed()) return;
  step("let a wait run out while the other thread holds the lock, notifies, and then waits too");
  explore::explore({.steps_total_max = 100'000}, notify_at_the_deadline);
}
