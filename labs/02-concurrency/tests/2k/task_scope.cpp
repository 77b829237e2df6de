// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: tasks that end before the block that started them does. The time is virtual.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/async/driver.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/executor.hpp>
#include <patina/future.hpp>
#include <patina/task.hpp>
#include <patina/task_scope.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <optional>
#include <stdexcept>
#include <stop_token>
#include <string>
#include <utility>

using namespace testkit;
using namespace std::chrono_literals;
using patina::Executor;
using patina::Task;
using patina::TaskScope;
using patina::VirtualTime;

// What children write down; in the block that starts them, so it must outlive them.
using Log = std::string;

static Task<> writes_after(std::chrono::milliseconds delay, char letter, Log& log) {
  co_await patina::sleep_for(delay);
  log += letter;
}
static Task<> spawns_late(TaskScope& scope, Log& log) {
  co_await patina::sleep_for(30ms);
  scope.spawn(writes_after(5ms, 'd', log));
}
static Task<Log> joins_all(Executor& executor) {
  Log log;
  TaskScope scope(executor);
  scope.spawn(writes_after(20ms, 'b', log));
  scope.spawn(writes_after(10ms, 'a', log));
  scope.spawn(spawns_late(scope, log));
  co_await scope.join();
  co_return log;
}

TEST_CASE("2k.10 join waits for every child, also for a child that is spawned meanwhile",
          "[2k.10]") {
  step("join children that end after 10, 20 and 30 ms; the last spawns one more");
  VirtualTime time;
  Executor executor(time);
  CHECK(executor.block_on(joins_all(executor)) == "abd");
  CHECK(time.now().time_since_epoch() == 35ms);
  step("join an empty scope, and then twice: spawn a child into it, and join again");
  Log log;
  TaskScope scope(executor);
  executor.block_on(scope.join());
  for (const char* expected : {"a", "aa"}) {
    scope.spawn(writes_after(10ms, 'a', log));
    executor.block_on(scope.join());
    CHECK(log == expected);
  }
  step("spawn a child after the last one has woken the join, and before the join is polled");
  const patina::FlagWaker flag;
  patina::Context context(flag.waker());
  auto join = scope.join();
  for (int round = 0; round < 2; ++round) {
    scope.spawn(patina::yield_now());
    REQUIRE_FALSE(join.poll(context).is_ready());
    const int wakes_before = flag.wakes();
    executor.run_until_stalled();
    CHECK(flag.wakes() > wakes_before);
  }
}

static Task<> holds(Tracked value, std::chrono::milliseconds delay, Log& log) {
  co_await patina::sleep_for(delay);
  log += static_cast<char>(value.value());
}
static Task<> leaves_early(Executor& executor, Log& log) {
  TaskScope scope(executor);
  scope.spawn(holds(Tracked("a", 'a'), 10ms, log));
  scope.spawn(holds(Tracked("b", 'b'), 30ms, log));
  co_await patina::sleep_for(20ms);
}

TEST_CASE("2k.11 A scope that is left cancels the children that still run, at once", "[2k.11]") {
  step("leave a scope after 20 ms, whose children end after 10 and 30 ms");
  VirtualTime time;
  Executor executor(time);
  Log log;
  executor.block_on(leaves_early(executor, log));
  CHECK(log == "a");
  CHECK(lives().alive == 0);
}

static Task<> fails_after(std::chrono::milliseconds delay) {
  co_await patina::sleep_for(delay);
  throw std::runtime_error("the first failure");
}
// Works for an hour, unless asked to stop; then it tidies up for a while.
static Task<> works_until_stopped(std::stop_token stop, Log& log) {
  const auto worked = co_await patina::until_stopped(std::move(stop), patina::sleep_for(1h));
  log += worked ? "done" : "stopping";
  co_await patina::sleep_for(5ms);
  log += ", tidy";
}
static Task<Log> catches(Executor& executor) {
  Log log;
  TaskScope scope(executor);
  scope.spawn(works_until_stopped(scope.stop_token(), log));
  scope.spawn(fails_after(10ms));
  scope.spawn(fails_after(1h));
  try {
    co_await scope.join();
  } catch (const std::runtime_error& error) {
    log += std::string(", ") + error.what();
  }
  co_return log;
}

TEST_CASE("2k.12 A child that fails asks the others to stop; join waits for them, and then throws",
          "[2k.12]") {
  step("let one child fail after 10 ms, beside one that works until it is stopped");
  VirtualTime time;
  Executor executor(time);
  CHECK(executor.block_on(catches(executor)) == "stopping, tidy, the first failure");
  step("request a stop first; one child fails after 10 ms, and another one ends after 20 ms");
  Log log;
  TaskScope scope(executor);
  scope.spawn(fails_after(10ms));
  scope.spawn(writes_after(20ms, 'a', log));
  scope.request_stop();
  CHECK_THROWS_AS(executor.block_on(scope.join()), std::runtime_error);
  CHECK(log == "a");
}

static Task<> fails_second() {
  co_await patina::sleep_for(20ms);
  throw std::logic_error("the second failure");
}

// Polls its join as soon as it is woken, as a simple executor may.
struct JoinsInWake final : patina::Wakeable {
  explicit JoinsInWake(TaskScope& scope) : join(scope.join()) {}
  void wake() noexcept override {
    if (answer != "pending") return;
    const patina::Waker self(patina::CountedPtr<JoinsInWake>::share(*this));
    patina::Context context(self);
    try {
      if (join->poll(context).is_ready()) answer = "it returns";
    } catch (const std::runtime_error&) {
      answer = "it throws";
    }
    if (answer != "pending") join.reset();
  }
  std::optional<patina::ScopeJoin> join;
  std::string answer = "pending";
};

TEST_CASE(
    "2k.27 Only a failure asks for a stop, and join throws the first one, even if it comes late",
    "[2k.27]") {
  VirtualTime time;
  Executor executor(time);
  Log log;
  TaskScope scope(executor);
  scope.spawn(fails_second());
  scope.spawn(fails_after(10ms));
  scope.spawn(writes_after(1ms, 'a', log));
  step("run for 5 ms, in which one child ends normally");
  executor.block_on(patina::sleep_for(5ms));
  CHECK_FALSE(scope.stop_token().stop_requested());
  step("run until two children have failed, and only then join");
  executor.block_on(patina::sleep_for(30ms));
  CHECK_THROWS_AS(executor.block_on(scope.join()), std::runtime_error);
  step("let the only child of another scope fail: children that come later must stop too");
  TaskScope other(executor);
  other.spawn(fails_after(1ms));
  executor.block_on(patina::sleep_for(5ms));
  CHECK(other.stop_token().stop_requested());
  step_about("async.scope-failure",
             "let a child fail, while a task waits that polls join in its wake");
  TaskScope third(executor);
  third.spawn(fails_after(1ms));
  const auto joiner = patina::CountedPtr<JoinsInWake>::make(third);
  joiner->wake();
  executor.block_on(patina::sleep_for(5ms));
  CHECK(joiner->answer == "it throws");
}

TEST_CASE("2k.28 join and stopped wake the Waker of their latest poll", "[2k.28]") {
  VirtualTime time;
  Executor executor(time);
  TaskScope scope(executor);
  const patina::FlagWaker first, joiner, watcher;
  patina::Context early(first.waker()), joining(joiner.waker()), watching(watcher.waker());
  scope.spawn(patina::yield_now());
  auto join = scope.join();
  auto stop = patina::stopped(scope.stop_token());
  step("poll each of them as one task, and then as another");
  CHECK_FALSE(join.poll(early).is_ready());
  CHECK_FALSE(join.poll(joining).is_ready());
  CHECK_FALSE(stop.poll(early).is_ready());
  CHECK_FALSE(stop.poll(watching).is_ready());
  step("run the child to its end, and request a stop");
  executor.run_until_stalled();
  scope.request_stop();
  CHECK(joiner.wakes() == 1);
  CHECK(watcher.wakes() == 1);
  step("wait for a stop that was requested before");
  CHECK(patina::stopped(scope.stop_token()).poll(early).is_ready());
}
