// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f under the explorer: other threads wake tasks, while the executor's thread makes random calls.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/async/driver.hpp>
#include <patina/executor.hpp>
#include <patina/rt/atomic.hpp>

#include <array>
#include <optional>

using namespace testkit;
using patina::Context;
using patina::Executor;
using patina::Poll;
using patina::RealTime;
using patina::Waker;

namespace rt = patina::rt;

// What the test knows about one task. Another thread adds to `events` and then wakes the task. The
// task ends when it has seen `goal` events.
struct Listener {
  rt::atomic<int> events{0};
  int planned = 0;
  int goal = 0;
  int seen = 0;
  int polls = 0;
  int wakes = 0;  // the number of calls of wake that have begun
  int wakes_polled = 0;
  int waking = 0;  // the number of calls of wake in progress
  bool yields = false;
  bool is_polled = false;
  bool is_alive = true;
  bool is_cancelled = false;
  Waker first_waker;
  std::optional<patina::JoinHandle<void>> handle;

  Kinds kinds() const {
    return {{"idle", is_alive && !is_polled && wakes == wakes_polled},
            {"woken", is_alive && wakes > wakes_polled},
            {"being polled", is_polled},
            {"ended", !is_alive && !is_cancelled},
            {"cancelled", is_cancelled},
            {"another thread is in wake", waking > 0}};
  }
};

// The last argument lists what cannot occur. During a poll, the executor's thread makes no other
// call. A cancelled task has lost its handle or its executor, so nobody can wait for it or cancel
// it again.
static const Reach reach("2f wakes",
                         {"wake", "run_until_stalled", "block_on", "cancel",
                          "destroy the executor"},
                         {{"run_until_stalled", "being polled"},
                          {"block_on", "being polled"},
                          {"cancel", "being polled"},
                          {"destroy the executor", "being polled"},
                          {"block_on", "cancelled"},
                          {"cancel", "cancelled"}});

class Listens {
 public:
  explicit Listens(Listener& listener) : listener_(&listener) {}
  Listens(Listens&& other) noexcept : listener_(std::exchange(other.listener_, nullptr)) {}
  // The contract: "The frame of a task is destroyed as soon as it ends or is cancelled, by the
  // executor's thread."
  ~Listens() {
    if (listener_ == nullptr) return;
    check(explore::this_thread_id() == 0, "async.cancel", "the executor's thread ends a future");
    listener_->is_alive = false;
  }

  // The contract: "A task is polled only after it was spawned or woken."
  Poll<void> poll(Context& context) const {
    Listener& task = *listener_;
    check(++task.polls <= 1 + task.wakes, "async.poll-on-wake", "each poll has a wake of its own");
    task.wakes_polled = task.wakes;
    task.is_polled = true;
    if (task.polls == 1) task.first_waker = context.waker().clone();
    task.seen = task.events.load(rt::memory_order_relaxed);
    if (task.polls > 1 && std::exchange(task.yields, false)) {
      ++task.wakes;
      context.waker().wake();
    }
    task.is_polled = false;
    if (task.seen >= task.goal) return patina::Ready{};
    return patina::Pending{};
  }

 private:
  Listener* listener_;
};

class ExecutorCalls {
 public:
  // Spawns the tasks. Returns, for each of two threads, the list of tasks that it must wake.
  std::array<std::vector<Listener*>, 2> spawn_tasks(Dice& dice, std::size_t length) {
    std::array<std::vector<Listener*>, 2> plans;
    for (std::vector<Listener*>& plan : plans)
      for (std::size_t i = dice.below(length); i < length; ++i)
        ++plan.emplace_back(&draw_task(dice))->planned;
    for (Listener& task : tasks_) {
      task.goal = 1 + static_cast<int>(dice.below(task.planned + 1));
      task.yields = dice.one_in(4);
      task.handle = executor_->spawn(Listens(task));
    }
    executor_->run_until_stalled();
    return plans;
  }

  static void wake(Listener& task, const Waker& waker) {
    begin_operation(reach, "wake", task);
    ++task.wakes;
    ++task.waking;
    task.events.fetch_add(1, rt::memory_order_relaxed);
    waker.wake();
    --task.waking;
  }

  void call_one(Dice& dice) {
    if (!executor_) return;
    Listener& task = draw_task(dice);
    const std::size_t way = dice.next() % 8;
    if (way < 2 && task.handle) return cancel(task);
    if (way == 2) return destroy(task);
    if (way < 5 && task.handle && task.goal <= task.planned) {
      begin_operation(reach, "block_on", task);
      executor_->block_on(*std::exchange(task.handle, std::nullopt));
      return check(!task.is_alive, "async.spawn", "a handle is ready when its task has ended");
    }
    begin_operation(reach, "run_until_stalled", task);
    executor_->run_until_stalled();
  }

  // The contract: "If the task has not ended, it is polled after everything that happened before
  // this call."
  void finish() {
    if (!executor_) return;
    step("all wakes have ended; call run_until_stalled");
    executor_->run_until_stalled();
    for (const Listener& task : tasks_)
      check(!task.is_alive || task.seen == task.planned, "the last poll sees every event");
  }

 private:
  Listener& draw_task(Dice& dice) { return tasks_[dice.one_in(4) ? 1 : 0]; }

  static void cancel(Listener& task) {
    begin_operation(reach, "cancel", task);
    const bool was_alive = task.is_alive;
    task.handle.reset();
    task.is_cancelled = was_alive;
    check(!task.is_alive, "async.cancel", "a dropped handle destroys the future at once");
  }

  // The contract: "Destroying the executor cancels every task. Wakers may outlive it."
  void destroy(const Listener& counted) {
    begin_operation(reach, "destroy the executor", counted);
    executor_.reset();
    time_.reset();
    for (const Listener& task : tasks_)
      check(!task.is_alive, "async.cancel", "no future outlives its executor");
  }

  std::array<Listener, 2> tasks_;
  std::optional<RealTime> time_{std::in_place};
  std::optional<Executor> executor_{std::in_place, *time_};
};

static void use_executor(Dice dice, std::size_t length) {
  ExecutorCalls calls;
  const auto plans = calls.spawn_tasks(dice, length);
  std::vector<rt::thread> threads;
  for (const std::vector<Listener*>& plan : plans) {
    std::vector<Waker> wakers;
    for (const Listener* task : plan) wakers.push_back(task->first_waker.clone());
    threads.emplace_back([&plan, wakers = std::move(wakers)] {
      for (std::size_t i = 0; i < plan.size(); ++i) ExecutorCalls::wake(*plan[i], wakers[i]);
    });
  }
  // Drop the test's own Wakers, so that another thread may hold the last reference to a task.
  for (const std::vector<Listener*>& plan : plans)
    for (Listener* task : plan) task->first_waker = {};
  for (std::size_t i = 0; i < length; ++i) calls.call_one(dice);
  for (rt::thread& thread : threads) thread.join();
  calls.finish();
}

// A future that is ready when both flags are set. Its first poll starts two threads, each of which
// sets one flag and wakes the task.
struct BothUp {
  rt::atomic<int>* flags;
  std::optional<rt::thread>* threads;
  Poll<void> poll(Context& context) {
    for (int i = 0; i < 2; ++i)
      if (!threads[i])
        threads[i].emplace([flag = &flags[i], waker = context.waker().clone()] {
          flag->store(1, rt::memory_order_relaxed);
          waker.wake();
        });
    for (int i = 0; i < 2; ++i)
      if (flags[i].load(rt::memory_order_relaxed) == 0) return patina::Pending{};
    return patina::Ready{};
  }
};

TEST_CASE("2f.40 A poll sees all that came before its wake, of two wakes too", "[2f.40]") {
  step("in two threads: raise a flag and wake the task that waits for both");
  const explore::Result found = explore::explore([] {
    RealTime time;
    Executor executor(time);
    rt::atomic<int> flags[2] = {};
    std::optional<rt::thread> threads[2];
    executor.block_on(BothUp{flags, threads});
    for (auto& one : threads) one->join();
  });
  if (found.has_failed()) return;
  step("wake tasks in two threads, and use their executor at random");
  explore_programs({.count = 300, .length_max = 3}, use_executor);
}
