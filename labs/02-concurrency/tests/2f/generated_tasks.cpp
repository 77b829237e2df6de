// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: random sequences on an Executor. TaskModel is the contract, and TaskCalls draws the calls.
#include <testkit/catch.hpp>
#include <testkit/sequences.hpp>

#include <patina/executor.hpp>

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>

using namespace testkit;
using patina::Waker;

// The contract orders the tasks of one cause. An executor may have a queue for each.
enum class Cause { spawned, from_outside, by_other_task, by_itself };

class TaskModel {
 public:
  // A task is polled after it was spawned.
  void spawn(std::size_t task) {
    alive_.insert(task);
    wake(task, Cause::spawned);
  }

  // Waking a task that is queued already, or has ended, changes nothing.
  void wake(std::size_t task, Cause cause) {
    if (has_ended(task) || queued_.contains(task)) return;
    queued_[task] = {cause, ++tickets_};
  }

  // Only a queued task is polled, first come first served. A wake during the poll queues it again.
  void begin_poll(std::size_t task) {
    check(queued_.contains(task), "a task is polled only after a wake, and never after its end");
    if (!queued_.contains(task)) return;
    const auto [cause, ticket] = queued_[task];
    check(last_served_[cause] < ticket, "async.fair", "tasks run in the order of their wakes");
    last_served_[cause] = ticket;
    queued_.erase(task);
  }

  // The task is ready, or was cancelled.
  void end(std::size_t task) {
    alive_.erase(task);
    queued_.erase(task);
  }

  bool has_ended(std::size_t task) const { return !alive_.contains(task); }

  void check_stalled() const {
    check(queued_.empty(), "async.no-lost-wake",
          "each task that was spawned or woken has been polled");
  }

  void check_futures(long count) const {
    check(count == std::ssize(alive_), "async.cancel", "a future lives as long as its task");
  }

 private:
  struct Place {
    Cause cause;
    int ticket;
  };
  std::set<std::size_t> alive_;
  std::map<std::size_t, Place> queued_;
  std::map<Cause, int> last_served_;
  int tickets_ = 0;
};

// A future that asks a function whether it is ready.
struct Probe {
  std::function<bool(const Waker&)> is_ready;
  std::shared_ptr<int> token;  // its use_count() tells how many futures live

  patina::Poll<void> poll(patina::Context& context) const {
    if (is_ready(context.waker())) return patina::Ready{};
    return patina::Pending{};
  }
};

// Makes each call on the real executor and on the model, from outside and from within polls.
class TaskCalls {
 public:
  void spawn(Dice& dice) {
    const std::size_t task = tasks_.size();
    step(numbered("spawn task ", task));
    model_.spawn(task);
    auto is_ready = [this, task, own = Dice(dice.next())](const Waker& waker) mutable {
      return poll(task, waker, own);
    };
    tasks_.emplace_back().handle = executor_.spawn(Probe{is_ready, token_});
  }

  void wake(Dice& dice) {
    if (tasks_.empty()) return;
    const std::size_t task = dice.below(tasks_.size());
    step(numbered("wake task ", task));
    wake_task(task, Cause::from_outside);
  }

  void give_up_handle(Dice& dice) {
    if (tasks_.empty()) return;
    const std::size_t task = dice.below(tasks_.size());
    auto handle = std::exchange(tasks_[task].handle, std::nullopt);
    if (!handle) return;
    const bool detaches = dice.one_in(4);
    step(numbered(detaches ? "detach task " : "drop the handle of task ", task));
    check(handle->is_finished() == model_.has_ended(task), "async.spawn",
          "is_finished says if the task has ended");
    if (detaches)
      std::move(*handle).detach();
    else
      model_.end(task);
  }

  void run(Dice&) {
    step("run_until_stalled");
    executor_.run_until_stalled();
    model_.check_stalled();
  }

  void compare() const { model_.check_futures(token_.use_count() - 1); }

 private:
  struct Spawned {
    std::optional<patina::JoinHandle<void>> handle;
    Waker waker;  // of its latest poll
  };

  void wake_task(std::size_t task, Cause cause) {
    model_.wake(task, cause);
    tasks_[task].waker.wake();
  }

  void wake_during_poll(std::size_t polled, Dice& dice) {
    const std::size_t task = dice.one_in(4) ? polled : dice.below(tasks_.size());
    step(numbered("the poll wakes task ", task));
    wake_task(task, task == polled ? Cause::by_itself : Cause::by_other_task);
  }

  bool poll(std::size_t task, const Waker& waker, Dice& dice) {
    const bool ends = dice.one_in(5);
    step(numbered(ends ? "the last poll of task " : "a poll of task ", task));
    model_.begin_poll(task);
    tasks_[task].waker = waker.clone();
    if (dice.one_in(2)) wake_during_poll(task, dice);
    if (dice.one_in(8)) give_up_handle(dice);
    if (dice.one_in(8)) spawn(dice);
    if (ends) model_.end(task);
    return ends;
  }

  TaskModel model_;
  std::shared_ptr<int> token_ = std::make_shared<int>();
  patina::VirtualTime time_;
  patina::Executor executor_{time_};
  std::deque<Spawned> tasks_;
};

TEST_CASE("2f.59 In any sequence of operations, exactly the woken tasks are polled", "[2f.59]") {
  check_sequences<TaskCalls>(
      {&TaskCalls::spawn, &TaskCalls::wake, &TaskCalls::give_up_handle, &TaskCalls::run}, 10'000,
      Shrink::numbers);
}
