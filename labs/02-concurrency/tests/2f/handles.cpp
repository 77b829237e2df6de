// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: a spawned task and its handle, and the executor's fairness while one task is always busy.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/async/driver.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/executor.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <utility>

using namespace testkit;
using namespace std::chrono_literals;
using patina::Context;
using patina::Executor;
using patina::FlagWaker;
using patina::JoinHandle;
using patina::Poll;
using patina::VirtualTime;

// Calls `f` at each poll, and is ready when `f` returns true.
template <class F>
struct Polls {
  F f;
  Poll<void> poll(Context& context) {
    if (f(context)) return patina::Ready{};
    return patina::Pending{};
  }
};

template <class F>
static Polls<F> polls(F f) {
  return {std::move(f)};
}

TEST_CASE("2f.53 The end of a task wakes the Waker that polled its handle last", "[2f.53]") {
  VirtualTime time;
  Executor executor(time);
  const FlagWaker first, second;
  Context first_context(first.waker()), second_context(second.waker());
  auto handle = executor.spawn(polls([](Context&) { return true; }));
  step("poll the handle as one task and then as another, before the executor runs");
  REQUIRE_FALSE(handle.poll(first_context).is_ready());
  REQUIRE_FALSE(handle.poll(second_context).is_ready());
  step("run the task to its end");
  executor.run_until_stalled();
  CHECK(second.wakes() == 1);
  CHECK(handle.poll(second_context).is_ready());
}

TEST_CASE(
    "2f.54 A future is destroyed when its task ends or is cancelled, even if a handle or a Waker "
    "stays",
    "[2f.54]") {
  VirtualTime time;
  Executor executor(time);
  patina::Waker kept;
  step("run a task to its end, and keep its handle");
  const auto ended = executor.spawn(polls([held = Tracked("ends")](Context&) { return true; }));
  executor.run_until_stalled();
  CHECK(lives().alive == 0);
  step("let a task wait, keep its Waker, and drop its handle");
  std::optional waiting(executor.spawn(polls([&kept, held = Tracked("waits")](Context& context) {
    kept = context.waker().clone();
    return false;
  })));
  executor.run_until_stalled();
  waiting.reset();
  CHECK(lives().alive == 0);
}

TEST_CASE("2f.55 A task that drops its own handle is destroyed after this poll, and not during it",
          "[2f.55]") {
  VirtualTime time;
  Executor executor(time);
  std::optional<JoinHandle<void>> handle;
  int alive_in_poll = 0;
  handle.emplace(executor.spawn(polls([&, held = Tracked("held")](Context&) {
    // A wrong solution may destroy this lambda and its captures in handle.reset(). So copy the
    // reference to a local variable first.
    int& noted = alive_in_poll;
    handle.reset();
    noted = lives().alive;
    return false;
  })));
  step("run the task, which drops its handle and stays pending");
  executor.run_until_stalled();
  CHECK(alive_in_poll == 1);
  CHECK(lives().alive == 0);
}

// A clock that advances by a millisecond each time it is read, so time passes while tasks run.
struct BusyTime final : patina::Driver {
  patina::Time time{};
  patina::Time now() override { return time += 1ms; }
  void wait(std::optional<patina::Time>) override {}
  void interrupt() noexcept override {}
};

TEST_CASE("2f.56 Timers fire, and block_on returns, while another task yields all the time",
          "[2f.56]") {
  BusyTime time;
  Executor executor(time);
  int yields = 0;
  const auto busy = executor.spawn(polls([&](Context& context) {
    context.waker().wake();
    return ++yields == 1'000'000;
  }));
  step("block on a sleep of 5 ms, beside a task that yields a million times");
  executor.block_on(patina::sleep_for(5ms));
  CHECK(yields < 1'000'000);
}

TEST_CASE(
    "2f.57 Tasks run in the order of their wakes, and run_until_stalled does not wait for a timer",
    "[2f.57]") {
  VirtualTime time;
  Executor executor(time);
  std::string log;
  patina::Waker wakers[3];
  const auto sleeper = executor.spawn(patina::sleep_for(1h));
  for (int i = 0; i < 3; ++i) {
    executor
        .spawn(polls([&, i](Context& context) {
          wakers[i] = context.waker().clone();
          log += static_cast<char>('a' + i);
          return false;
        }))
        .detach();
  }
  step("run a, b and c, beside a task that sleeps for an hour");
  executor.run_until_stalled();
  step("wake c, a, b and c again, and run");
  for (const int i : {2, 0, 1, 2}) wakers[i].wake();
  executor.run_until_stalled();
  CHECK(log == "abccab");
  check(time.now() == patina::Time{}, "run_until_stalled never waits");
  step_about("async.timer", "let the hour pass, and call run_until_stalled: the sleeper can run");
  time.wait(patina::Time(1h));
  executor.run_until_stalled();
  CHECK(sleeper.is_finished());
}
