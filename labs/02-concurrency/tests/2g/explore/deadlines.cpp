// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g under the explorer: a timed wait keeps its deadline when it is woken and has to wait again,
// and leaves no trace.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/timed_wait.hpp>

#include <patina/raw_rwlock.hpp>
#include <patina/rt/thread.hpp>

#include <chrono>

using namespace testkit;

static const explore::Options some_wakeups{.plan = explore::Plan::random, .executions_max = 40};

static auto in_a_second() { return patina::rt::clock::now() + std::chrono::seconds(1); }

TEST_CASE("2g.35 A timed reader or writer keeps its deadline if woken in vain, and leaves no trace",
          "[2g.35]") {
  using patina::rt::clock;
  using patina::rt::thread;
  step("wait for 300 ms to read, while a writer is inside");
  explore::explore(some_wakeups, [] {
    patina::RawRwLock lock;
    lock.lock_write();
    explore::check_timed_wait([&](std::chrono::milliseconds time) {
      check(!lock.lock_read_until(clock::now() + time), "the reader stays out");
      return true;
    });
    lock.unlock_write();
  });
  step("wait for 300 ms to write, while a reader is inside");
  explore::explore(some_wakeups, [] {
    patina::RawRwLock lock;
    lock.lock_read();
    explore::check_timed_wait([&](std::chrono::milliseconds time) {
      check(!lock.lock_write_until(clock::now() + time), "the writer stays out");
      return true;
    });
    check(lock.try_lock_read(), "the writer has left no trace, however often it was woken");
    lock.unlock_read();
    lock.unlock_read();
  });
  step("let two readers wait for a writer, which leaves after one of them has given up");
  explore::explore(some_wakeups, [] {
    patina::RawRwLock lock;
    lock.lock_write();
    thread patient([&] {
      lock.lock_read();
      lock.unlock_read();
    });
    thread([&] { check(!lock.lock_read_until(in_a_second()), "the reader stays out"); }).join();
    lock.unlock_write();
    patient.join();
  });
  step("let two writers give up while a reader is inside, and another reader waits behind them");
  explore::explore({.plan = explore::Plan::random, .executions_max = 300}, [] {
    patina::RawRwLock lock;
    lock.lock_read();
    const auto give_up = [&] {
      check(!lock.lock_write_until(in_a_second()), "a reader is inside");
    };
    thread one(give_up), two(give_up);
    thread([&] {
      lock.lock_read();
      lock.unlock_read();
    }).join();
    one.join();
    two.join();
    check(lock.try_lock_read(), "writers that have given up keep no reader out");
    lock.unlock_read();
    lock.unlock_read();
    check(lock.try_lock_write(), "a writer comes in when all have left");
    lock.unlock_write();
  });
}

TEST_CASE("2g.41 Writers that have waited, and then downgrade or give up, leave no trace",
          "[2g.41]") {
  step("two writers wait for a reader; each gives up at its deadline, or downgrades and leaves");
  explore::explore({.executions_max = 3000}, [] {
    patina::RawRwLock lock;
    const auto write = [&] {
      if (!lock.lock_write_until(in_a_second())) return;
      lock.downgrade();
      lock.unlock_read();
    };
    lock.lock_read();
    patina::rt::thread one(write);
    patina::rt::thread two(write);
    lock.unlock_read();
    lock.lock_read();
    lock.unlock_read();
    one.join();
    two.join();
    check(lock.try_lock_read(), "a reader comes in once the writers have gone");
    lock.unlock_read();
  });
}
