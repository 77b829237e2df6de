// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d under the explorer: random sequences of jobs, on pools of several sizes.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/sequences.hpp>

#include <patina/pool.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;
using patina::call;

static std::size_t leaves_left = 0;  // the explorer runs one thread at a time
static std::size_t leaves_at_gate = 0;
static patina::rt::mutex* leaf_gate = nullptr;  // while it is locked, half of the leaves wait

static void run_leaves(std::size_t count, std::uint64_t drawn) {
  if (count == 1 && drawn % 2 == 0) {
    ++leaves_at_gate;
    const std::lock_guard passing(*leaf_gate);
    --leaves_at_gate;
  }
  if (count == 1) return static_cast<void>(--leaves_left);
  Dice dice(drawn);
  const std::size_t left = 1 + dice.below(count - 1);
  const std::uint64_t next = dice.next();
  if (dice.one_in(2)) {
    patina::join(call(run_leaves, left, next), call(run_leaves, count - left, next + 1));
  } else {
    patina::Pool::current().spawn(run_leaves, left, next);
    run_leaves(count - left, next + 1);
  }
}

static void play_jobs(Dice dice, std::size_t length) {
  leaves_left = leaves_at_gate = 0;
  patina::rt::mutex gate;
  leaf_gate = &gate;
  std::optional<patina::Pool> pool(1 + dice.size(4));
  step(numbered("make a pool of ", pool->size()));
  for (std::size_t i = 0; i < length; ++i) {
    const std::size_t count = 1 + dice.size(4);
    const bool waits = dice.one_in(2);
    step(numbered(waits ? "install a tree of " : "spawn a tree of ", count) + " jobs");
    leaves_left += count;
    gate.lock();
    patina::rt::thread caller([&, drawn = dice.next()] {
      if (waits) pool->install(call(run_leaves, count, drawn));
      if (!waits) pool->spawn(run_leaves, count, drawn);
    });
    if (dice.one_in(2)) {
      step("block some of the jobs, and wait until all other threads sleep");
      explore::await_sleep_of_others();
      check(leaves_at_gate == std::min(leaves_left, pool->size()), "pool.no-lost-wakeup",
            "no worker is idle while a job has not begun");
    }
    gate.unlock();
    caller.join();
  }
  pool.reset();
  check(leaves_left == 0, "pool.runs-once", "each job has run once when the pool is gone");
}

TEST_CASE("2d.38 After any sequence of jobs, each has run once, and the workers sleep", "[2d.38]") {
  Dice dice(seed());
  for (std::size_t i = 0; i < 60; ++i) {
    const auto body = [i, drawn = dice.next()] { play_jobs(Dice(drawn), 1 + i / 15); };
    if (explore::explore({.plan = explore::Plan::random, .executions_max = 8}, body).has_failed())
      return;
  }
}
