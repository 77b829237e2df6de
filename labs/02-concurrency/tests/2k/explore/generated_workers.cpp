// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k under the explorer: tasks of a MultiExecutor are spawned, woken and cancelled at random.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/explore/gate.hpp>

#include <patina/multi_executor.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace rt = patina::rt;

static const Reach reach("2k MultiExecutor", {"wake", "release", "cancel", "join", "end"},
                         {{"release", "idle"},
                          {"release", "queued"},
                          {"release", "ended"},
                          {"cancel", "cancelled"},
                          {"join", "cancelled"}});

// What the test knows about a task. Each poll of the task returns Pending, except the last one.
struct Task {
  std::size_t polls_left = 0;
  std::size_t blocks_at = 0;  // a poll blocks at `gate` if polls_left equals this
  bool wakes_itself = false;  // whether it wakes itself in its first poll
  Task* heir = nullptr;       // the task that this task's destructor wakes
  Gate gate;
  patina::Waker waker;  // set by its first poll
  std::optional<patina::MultiHandle<int>> handle;
  rt::cell<int> state{0};  // if two polls are not ordered, they race on this
  bool is_woken = false;   // woken or spawned, and no poll has begun since
  bool is_polled = false;
  bool is_blocked = false;
  bool is_cancelled = false;
  bool is_destroyed = false;

  Kinds kinds() const {
    return {{"idle", !is_destroyed && !is_polled && !is_woken},
            {"queued", !is_destroyed && !is_polled && is_woken},
            {"in a poll", is_polled},
            {"woken in a poll", is_polled && is_woken},
            {"cancelled", is_cancelled},
            {"ended", is_destroyed}};
  }
  void wake() {
    if (waker.will_wake({})) return;
    is_woken = true;
    waker.wake();
  }
};

class Future {
 public:
  Future(Task& task, const bool& is_ending) : task_(&task), is_ending_(is_ending) {}
  Future(Future&& other) noexcept
      : task_(std::exchange(other.task_, nullptr)), is_ending_(other.is_ending_) {}
  ~Future() {
    if (task_ == nullptr) return;
    check(!task_->is_polled, "async.shutdown", "a future is never destroyed during its poll");
    check(!task_->is_destroyed, "async.shutdown", "a future is destroyed once");
    check(task_->polls_left == 0 || task_->is_cancelled || is_ending_, "async.cancel",
          "a future lives until it is ready or cancelled");
    check(explore::this_thread_id() != 0 || is_ending_ || task_->polls_left == 0, "async.cancel",
          "a worker destroys the future of a cancelled task");
    task_->state.set(0);
    task_->is_destroyed = true;
    if (task_->heir != nullptr) task_->heir->wake();
  }

  patina::Poll<int> poll(patina::Context& context) {
    Task& task = *task_;
    check(!task.is_polled, "async.one-poller", "one worker at a time polls a task");
    check(task.polls_left > 0, "async.one-poller", "a future that was ready is not polled again");
    task.is_polled = true;
    task.is_woken = false;
    task.state.set(1);
    if (task.waker.will_wake({})) task.waker = context.waker();
    if (std::exchange(task.wakes_itself, false)) task.wake();
    task.is_blocked = task.polls_left == task.blocks_at;
    task.is_blocked ? task.gate.wait() : rt::this_thread::yield();
    task.is_blocked = task.is_polled = false;
    if (--task.polls_left > 0) return patina::Pending{};
    return 7;
  }

  PATINA_UNSAFE_SEND(Future, true);

 private:
  Task* task_;  // null after a move
  const bool& is_ending_;
};

class Program {
 public:
  explicit Program(Dice& dice) : dice_(dice), workers_(1 + static_cast<int>(dice.next() % 3)) {
    step("make an executor with workers: " + std::to_string(workers_));
    executor_.emplace(workers_);
  }

  void play(std::size_t length) {
    spawn();
    for (std::size_t i = 0; i < length; ++i) {
      if (dice_.one_in(2)) settle();
      const std::size_t index = dice_.next() % tasks_.size();
      const std::uint64_t kind = dice_.next() % 8;
      if (kind < 2)
        spawn();
      else
        call(kind < 5 ? "wake" : kind == 5 ? "release" : kind == 6 ? "cancel" : "join", index);
    }
    if (dice_.one_in(2)) settle();
    step("end: release all polls, and destroy the executor");
    for (Task& task : tasks_) {
      count("end", task);
      task.gate.open();
    }
    is_ending_ = true;
    executor_.reset();
    step("wake and drop what has outlived the executor");
    for (Task& task : tasks_) {
      check(task.is_destroyed, "async.shutdown", "the executor's end destroys every future");
      task.wake();
      task.handle.reset();
    }
  }

 private:
  static void count(std::string_view operation, const Task& task) {
    const OutsideArena outside;
    reach.count(operation, task);
  }

  void spawn() {
    const std::size_t index = tasks_.size();
    Task& task = tasks_.emplace_back();
    task.polls_left = 1 + dice_.next() % 4;
    std::string text =
        numbered("spawn task ", index) + numbered(", ready in poll ", task.polls_left);
    if (dice_.one_in(2)) {
      task.blocks_at = 1 + dice_.next() % task.polls_left;
      text += numbered("; poll ", task.polls_left + 1 - task.blocks_at) + " lasts until released";
    }
    task.wakes_itself = dice_.one_in(3);
    if (task.wakes_itself) text += "; it wakes itself once";
    if (index > 0 && dice_.one_in(3)) {
      task.heir = &tasks_[index - 1];
      text += numbered("; its destructor wakes task ", index - 1);
    }
    step(text);
    task.is_woken = true;
    task.handle.emplace(executor_->spawn(Future(task, is_ending_)));
  }

  void call(std::string_view operation, std::size_t index) {
    Task& task = tasks_[index];
    if (operation == "release" ? !task.is_blocked : operation != "wake" && !task.handle) return;
    step(std::string(operation) + numbered(" task ", index));
    count(operation, task);
    if (operation == "wake") return task.wake();
    if (operation == "release") return task.gate.open();
    if (operation == "join") return poll_handle(task);
    task.is_cancelled = true;
    task.handle.reset();
  }

  static void poll_handle(Task& task) {
    const patina::Waker nobody;
    patina::Context context(nobody);
    auto value = task.handle->poll(context);
    if (!value.is_ready()) return;
    check(task.polls_left == 0 && *value == 7, "a handle gives the value of its task");
    task.handle.reset();
  }

  // The contract: "Any free worker takes the next task that can run."
  void settle() const {
    step("wait until all workers sleep");
    explore::await_sleep_of_others();
    int busy_workers = 0;
    for (const Task& task : tasks_) busy_workers += task.is_polled ? 1 : 0;
    if (busy_workers == workers_) return;
    for (const Task& task : tasks_) {
      if (task.is_polled || task.is_destroyed) continue;
      check(!task.is_cancelled, "async.cancel", "a free worker destroys a cancelled future");
      check(!task.is_woken || task.polls_left == 0,
            "no worker sleeps while a spawned or woken task waits for a poll");
    }
  }

  Dice& dice_;
  int workers_;
  bool is_ending_ = false;
  std::deque<Task> tasks_;
  std::optional<patina::MultiExecutor> executor_;
};

TEST_CASE("2k.39 In any order of spawns, wakes and cancels, a free worker runs each task that can",
          "[2k.39]") {
  explore_programs({.count = 500, .length_max = 10, .executions_each = 5},
                   [](Dice dice, std::size_t length) { Program(dice).play(length); });
}
