// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: random sequences of calls on an Executor. TaskModel models the contract, and TaskCalls
// chooses and makes the calls.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/sequences.hpp>
#include <testkit/task_model.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/executor.hpp>

#include <deque>
#include <functional>
#include <memory>
#include <optional>

using namespace testkit;
using patina::Waker;

struct Thrown {};

// A future whose poll calls the function `answer`.
struct Probe {
  std::function<patina::Poll<int>(const Waker&)> answer;
  std::shared_ptr<int> token{};  // its use_count() shows how many futures are alive
  std::optional<Reentrant> variable{};

  patina::Poll<int> poll(patina::Context& context) const { return answer(context.waker()); }
};

// The combinations of call and task state that cannot occur. A task that was cancelled or detached
// has no handle. Nobody polls a handle whose executor is gone, and no task runs or destroys its own
// executor.
static Reach::Pairs impossible_calls() {
  Reach::Pairs pairs = {{"poll the handle", "cancelled with its executor"}};
  for (const char* call : {"drop the handle", "detach", "poll the handle"}) {
    pairs.emplace_back(call, "cancelled");
    pairs.emplace_back(call, "detached");
  }
  for (const char* call : {"run_until_stalled", "block_on", "destroy the executor"}) {
    pairs.emplace_back(call, "being polled");
    pairs.emplace_back(call, "in the destructor of a future");
  }
  // The contract: "An executor need not support a destructor that spawns a task or polls a handle."
  pairs.emplace_back("spawn", "in the destructor of a future");
  pairs.emplace_back("poll the handle", "in the destructor of a future");
  return pairs;
}

static const Reach reach("2f Executor",
                         {"spawn", "wake", "drop the handle", "detach", "poll the handle",
                          "run_until_stalled", "block_on", "destroy the executor"},
                         impossible_calls());

// Makes each call on the real executor and on the model: from outside, from within polls, and from
// the destructors of futures.
class TaskCalls {
 public:
  ~TaskCalls() {
    for (Spawned& task : tasks_) task.callbacks.on_drop = nullptr;
    executor_.reset();
  }

  void spawn(Dice& dice) {
    const std::size_t task = tasks_.size();
    count("spawn", polled_.value_or(task - 1));
    const bool calls_back = dice.one_in(4);
    step(numbered("spawn task ", task) + (calls_back ? ", whose destructor makes a call" : ""));
    model_.spawn(task);
    Spawned& spawned = tasks_.emplace_back();
    auto answer = [this, task, own = Dice(dice.next())](const Waker& waker) mutable {
      return poll(task, waker, own);
    };
    Probe probe{answer, token_};
    if (calls_back) {
      probe.variable.emplace("variable", 0, spawned.callbacks);
      spawned.callbacks.on_drop = [this, task, own = Dice(dice.next())] { on_drop(task, own); };
    }
    spawned.handle = executor_->spawn(std::move(probe));
  }

  void wake(Dice& dice) {
    if (!tasks_.empty()) wake_task(dice.below(tasks_.size()), WakeCause::from_outside);
  }

  void use_handle(Dice& dice) {
    if (tasks_.empty()) return;
    const bool is_own = polled_ && dice.one_in(4);
    const std::size_t task = is_own ? *polled_ : dice.below(tasks_.size());
    Spawned& spawned = tasks_[task];
    if (!spawned.handle) return;
    if (spawned.is_orphan) return give_up_handle(task, dice);
    check(spawned.handle->is_finished() == model_.has_ended(task), "async.spawn",
          "is_finished says if the task has ended");
    dice.one_in(2) ? poll_handle(task) : give_up_handle(task, dice);
  }

  void run(Dice& dice) {
    const std::size_t counted = tasks_.empty() ? 0 : dice.below(tasks_.size());
    if (dice.one_in(4)) return block_on(counted, dice);
    step("run_until_stalled");
    count("run_until_stalled", counted);
    is_running_ = true;
    executor_->run_until_stalled();
    is_running_ = false;
    model_.check_stalled();
  }

  // The contract: "Destroying the executor cancels every task. Wakers may outlive it."
  void renew(Dice& dice) {
    if (tasks_.empty() || !dice.one_in(8)) return;
    step("destroy the executor, and make a new one");
    count("destroy the executor", dice.below(tasks_.size()));
    for (std::size_t task = 0; task < tasks_.size(); ++task) {
      if (!model_.has_ended(task)) tasks_[task].is_orphan = true;
      model_.end(task);
    }
    executor_.emplace(time_);
  }

  void compare() const { model_.check_futures(token_.use_count() - 1); }

 private:
  struct Spawned {
    Callbacks callbacks;
    std::optional<patina::JoinHandle<int>> handle;
    Waker waker;                              // from the task's latest poll
    std::optional<patina::FlagWaker> joiner;  // used in the latest poll of the handle
    bool has_returned = false;
    bool has_thrown = false;
    bool is_cancelled = false;
    bool is_detached = false;
    bool is_orphan = false;  // It was cancelled with its executor.
  };

  struct Subject {
    const TaskCalls& calls;
    std::size_t task;

    Kinds kinds() const {
      const Spawned& spawned = calls.tasks_[task];
      const bool is_queued = calls.model_.is_queued(task);
      const bool is_polled = calls.polled_ == task;
      return {{"idle", !calls.model_.has_ended(task) && !is_queued && !is_polled},
              {"queued", is_queued},
              {"being polled", is_polled},
              {"has returned", spawned.has_returned},
              {"has thrown", spawned.has_thrown},
              {"cancelled", spawned.is_cancelled},
              {"cancelled with its executor", spawned.is_orphan},
              {"detached", spawned.is_detached},
              {"in the destructor of a future", calls.destructors_ > 0}};
    }
  };

  void count(std::string_view operation, std::size_t task) const {
    if (task < tasks_.size()) reach.count(operation, Subject{*this, task});
  }

  void wake_task(std::size_t task, WakeCause cause) {
    step(numbered("wake task ", task));
    count("wake", task);
    model_.wake(task, cause);
    tasks_[task].waker.wake();
  }

  void give_up_handle(std::size_t task, Dice& dice) {
    const bool detaches = dice.one_in(4);
    step(numbered(detaches ? "detach task " : "drop the handle of task ", task));
    count(detaches ? "detach" : "drop the handle", task);
    auto handle = std::exchange(tasks_[task].handle, std::nullopt);
    tasks_[task].is_detached = detaches;
    if (detaches) return std::move(*handle).detach();
    tasks_[task].is_cancelled = !model_.has_ended(task);
    model_.end(task);
  }

  // A handle gives "the value of the task, or the exception that ended it".
  void poll_handle(std::size_t task) {
    step(numbered("poll the handle of task ", task));
    count("poll the handle", task);
    Spawned& spawned = tasks_[task];
    const bool has_ended = model_.has_ended(task);
    check(!has_ended || !spawned.joiner || spawned.joiner->wakes() > 0, "async.latest-waker",
          "the end of a task wakes the Waker that polled its handle last");
    patina::Context context(spawned.joiner.emplace().waker());
    try {
      auto polled = spawned.handle->poll(context);
      check(polled ? spawned.has_returned && std::cmp_equal(*polled, task) : !has_ended,
            "async.spawn", "a handle gives the value of its task once that has ended");
    } catch (const Thrown&) {
      check(spawned.has_thrown, "async.exceptions", "a handle throws what its task threw");
    }
    if (has_ended) spawned.handle.reset();
  }

  // Calls block_on with a future that yields a few times. It does not check that the queue is empty
  // afterwards, because tasks may still be queued when block_on returns.
  void block_on(std::size_t counted, Dice& dice) {
    const std::size_t yields = dice.size(4);
    step(numbered("block_on a future; its yields: ", yields));
    count("block_on", counted);
    auto answer = [left = yields](const Waker& waker) mutable -> patina::Poll<int> {
      if (left-- == 0) return 7;
      waker.wake();
      return patina::Pending{};
    };
    is_running_ = true;
    check(executor_->block_on(Probe{answer}) == 7, "async.spawn", "block_on returns the value");
    is_running_ = false;
  }

  patina::Poll<int> poll(std::size_t task, const Waker& waker, Dice& dice) {
    const bool ends = dice.one_in(5);
    const bool throws = ends && dice.one_in(3);
    step(numbered(ends ? "the last poll of task " : "a poll of task ", task));
    model_.begin_poll(task);
    polled_ = task;
    tasks_[task].waker = waker.clone();
    if (dice.one_in(2)) {
      const std::size_t woken = dice.one_in(4) ? task : dice.below(tasks_.size());
      wake_task(woken, woken == task ? WakeCause::by_itself : WakeCause::by_other_task);
    }
    if (dice.one_in(5)) use_handle(dice);
    if (dice.one_in(8)) spawn(dice);
    polled_.reset();
    if (!ends) return patina::Pending{};
    model_.end(task);
    (throws ? tasks_[task].has_thrown : tasks_[task].has_returned) = true;
    if (!throws) return static_cast<int>(task);
    step("the poll throws");
    throw Thrown{};
  }

  // A Waker may be woken "at any time", and "the future may hold handles of other tasks".
  void on_drop(std::size_t task, Dice dice) {
    step(numbered("the destructor of task ", task));
    const std::size_t other = dice.one_in(4) ? task : dice.below(tasks_.size());
    ++destructors_;
    if (other != task && tasks_[other].handle && dice.one_in(2))
      give_up_handle(other, dice);
    else if (other == polled_)
      wake_task(other, WakeCause::by_itself);
    else
      wake_task(other, is_running_ ? WakeCause::by_destructor : WakeCause::from_outside);
    --destructors_;
  }

  TaskModel model_;
  std::shared_ptr<int> token_ = std::make_shared<int>();
  patina::VirtualTime time_;
  std::optional<patina::Executor> executor_{std::in_place, time_};
  std::deque<Spawned> tasks_;
  std::optional<std::size_t> polled_;
  int destructors_ = 0;  // the number of destructors that are running
  bool is_running_ = false;
};

TEST_CASE("2f.59 In any sequence of operations, exactly the woken tasks are polled", "[2f.59]") {
  using T = TaskCalls;
  check_sequences<T>({&T::spawn, &T::wake, &T::use_handle, &T::run, &T::renew}, 12'000,
                     Shrink::numbers);
}
