// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2f, fifth part: the executor, which polls woken tasks, in one thread.
//
// Interface:
//   Executor executor(driver)         REQUIRES: the driver outlives it
//   executor.spawn(future)            from now on it runs whenever the executor runs
//     -> JoinHandle<T>                a future for its value; dropping it cancels the task
//   std::move(handle).detach()        lets the task run without its handle
//   handle.is_finished()
//   executor.block_on(future)         runs all tasks until this future is ready; returns its value
//   executor.run_until_stalled()      runs all tasks that can run now, and never waits
//
// Contract:
//   - a task is polled only after it was spawned or woken, first come first served;
//   - a task that is woken during its poll is polled again, because the event may have come after
//     the task checked for it;
//   - waking a task that is queued already, or has ended, changes nothing;
//   - any thread may wake a task, and timers fire. Tasks that yield for ever keep neither of them
//     from working;
//   - the frame of a task is destroyed as soon as it ends or is cancelled, by the executor's
//     thread. A task that is cancelled during its own poll ends after this poll;
//   - the destructor of a future may wake tasks, and drop or detach handles. An executor need not
//     support a destructor that spawns a task or polls a handle;
//   - destroying the executor cancels every task. Wakers may outlive it.
//
// Cost: spawning, waking and ending a task never search all tasks. Ended tasks do not pile up.
// Thread rule: used by one thread; not Send. Wakers may go to any thread.
// See also: tokio's current_thread runtime; async-task, whose handle cancels when it is dropped.
#pragma once

#include <patina/async/context.hpp>
#include <patina/async/driver.hpp>
#include <patina/async/future_cell.hpp>
#include <patina/async/inbox.hpp>
#include <patina/async/intrusive.hpp>
#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/timer.hpp>

#include <cstdint>
#include <type_traits>
#include <utility>

namespace patina {

class Executor;

// A spawned future. How you hold tasks is up to you: this is one way.
class TaskCell : public Wakeable, public QueueLink<TaskCell>, public ListLink<TaskCell> {
 public:
  TaskCell(Executor& executor, CountedPtr<Inbox<TaskCell>> inbox) noexcept
      : executor_(executor), inbox_(std::move(inbox)) {}

  // From any thread, at any time, even after the executor is destroyed. ENSURES: if the task has
  // not ended, it is polled after everything that happened before this call.
  void wake() noexcept override;

  bool has_future() const noexcept { return has_future_; }
  void set_joiner(const Waker& waker) {
    if (!joiner_.will_wake(waker)) joiner_ = waker.clone();
  }
  void cancel() noexcept;

 private:
  friend class Executor;
  virtual bool poll_future(Context& context) = 0;
  virtual void drop_future() noexcept = 0;

  // The thread that changes a task from idle to notified puts it into the queue, so it is there
  // only once.
  //
  //   idle ----wake----> notified ----executor----> running ----pending----> idle
  //                          ^                         |  |
  //                          +---------wake------------+  +---ready----> done
  //
  // A wake writes `notified` over every state, even over `done`. That does no harm, because a task
  // goes into the queue only if its state was `idle`.
  static constexpr std::uint32_t idle = 0, notified = 1, running = 2, done = 3;

  rt::atomic<std::uint32_t> state_{notified};
  Executor& executor_;
  CountedPtr<Inbox<TaskCell>> inbox_;  // the executor's inbox; outlives the executor
  CountedPtr<TaskCell> self_;          // the executor's pointer; null once it has let go
  Waker joiner_;                       // waits for the task's end
  bool has_future_ = true;             // neither ended nor cancelled
  bool is_polled_ = false;             // true during a poll
  bool is_cancelled_ = false;          // cancelled during a poll
};

template <class T>
class [[nodiscard]] JoinHandle {
 public:
  JoinHandle(JoinHandle&&) noexcept = default;
  JoinHandle& operator=(JoinHandle other) noexcept {
    std::swap(cell_, other.cell_);
    return *this;
  }
  ~JoinHandle() {
    if (cell_) cell_->cancel();
  }

  bool is_finished() const { return cell_ && cell_->outcome.is_set(); }
  void detach() && { cell_ = {}; }

  // The value of the task, or the exception that ended it.
  Poll<T> poll(Context& context) {
    // BEGIN SOLUTION(2f)
    // STUB: static_cast<void>(context);
    // STUB: not_implemented("2f", "give the outcome once it is set");
    PATINA_ASSERT(cell_, "a JoinHandle that has given its value is not polled again");
    PATINA_ASSERT(is_finished() || cell_->has_future(), "the task's executor still exists");
    if (is_finished()) return std::move(std::exchange(cell_, {})->outcome).into_poll();
    cell_->set_joiner(context.waker());
    return Pending{};
    // END SOLUTION
  }

 private:
  friend class Executor;
  using Cell = JoinCell<TaskCell, T>;
  explicit JoinHandle(CountedPtr<Cell> cell) noexcept : cell_(std::move(cell)) {}

  CountedPtr<Cell> cell_;  // null: moved from, detached, or its value was given
};

class Executor {
 public:
  explicit Executor(Driver& driver)
      : driver_(driver), inbox_(CountedPtr<Inbox<TaskCell>>::make(driver)), timers_(driver) {}
  Executor(const Executor&) = delete;
  Executor& operator=(const Executor&) = delete;
  ~Executor() {
    inbox_->close();
    ready_ = {};
    IntrusiveList<TaskCell> ended;
    while (TaskCell* const cell = tasks_.first()) {
      tasks_.remove(*cell);
      ended.push(*cell);
      if (cell->has_future_) drop_future(*cell);
    }
    while (TaskCell* const cell = ended.first()) {
      ended.remove(*cell);
      cell->self_ = {};
    }
  }

  template <Future F>
    requires(!std::is_reference_v<F>)
  JoinHandle<OutputOf<F>> spawn(F future) {
    auto cell = CountedPtr<FutureCell<TaskCell, F>>::make(std::move(future), *this, inbox_);
    cell->self_ = cell;
    tasks_.push(*cell);
    // BEGIN SOLUTION(2f)
    // STUB: not_implemented("2f", "put the new task into the queue: it is born notified");
    ready_.push(*cell);
    // END SOLUTION
    return JoinHandle<OutputOf<F>>(std::move(cell));
  }

  // REQUIRES: not called from within a task (asserts).
  template <Future F>
  OutputOf<F> block_on(F future) {
    auto handle = spawn(std::move(future));
    const Inbox<TaskCell>::Run run(*inbox_);
    // BEGIN SOLUTION(2f)
    // STUB: not_implemented("2f", "run rounds until the handle is finished, and wait in between");
    while (!handle.is_finished())
      if (!run_round()) driver_.wait(timers_.next_deadline());
    // END SOLUTION
    return std::move(handle.cell_->outcome).take();
  }

  void run_until_stalled() {
    const Inbox<TaskCell>::Run run(*inbox_);
    while (run_round()) {
    }
  }

 private:
  friend class TaskCell;

  // Queues the tasks that other threads or timers woke, then polls some tasks of the queue. It does
  // not poll all, because the queue is never empty while tasks yield. returns false iff no task
  // could run.
  bool run_round() {
    // BEGIN SOLUTION(2f)
    // STUB: not_implemented("2f", "drain the inbox, fire the timers, run up to polls_per_round");
    inbox_->drain(ready_);
    timers_.fire();
    int polls = 0;
    for (; polls < polls_per_round && !ready_.is_empty(); ++polls) run(*ready_.pop());
    return polls != 0;
    // END SOLUTION
  }

  // `cell` was just popped from the queue, and may have been cancelled while it was there.
  void run(TaskCell& cell) {
    // BEGIN SOLUTION(2f)
    // STUB: static_cast<void>(cell);
    // STUB: not_implemented("2f", "poll it, and see whether it ended or was woken meanwhile");
    if (!cell.has_future_) return let_go(cell);
    // A read-modify-write, so that it acquires the writes of every waker so far, also of wakers
    // that found the task already queued. (Mutant 2f-poll-does-not-acquire.)
    cell.state_.exchange(TaskCell::running, rt::memory_order_acquire);
    const BorrowedWaker waker(cell);
    Context context(waker.get(), &timers_);
    cell.is_polled_ = true;
    const bool has_ended = cell.poll_future(context);
    cell.is_polled_ = false;
    if (has_ended || cell.is_cancelled_) return finish(cell);
    // Woken during the poll: it stays notified, and queued. (Mutant 2f-wake-while-polled.)
    std::uint32_t expected = TaskCell::running;
    if (cell.state_.load(rt::memory_order_relaxed) == TaskCell::notified ||
        !cell.state_.compare_exchange_strong(expected, TaskCell::idle, rt::memory_order_release,
                                             rt::memory_order_relaxed))
      ready_.push(cell);
    // END SOLUTION
  }

  // BEGIN SOLUTION(2f)
  // STUB:
  void finish(TaskCell& cell) noexcept {
    drop_future(cell);
    std::exchange(cell.joiner_, {}).wake();
    let_go(cell);
  }
  // END SOLUTION

  // Destroys the future of a task that has ended or was cancelled. The future may hold handles of
  // other tasks.
  static void drop_future(TaskCell& cell) noexcept {
    cell.has_future_ = false;
    cell.state_.store(TaskCell::done, rt::memory_order_relaxed);
    cell.drop_future();
  }

  // The executor forgets a task that has ended and is in no queue.
  void let_go(TaskCell& cell) noexcept {
    tasks_.remove(cell);
    static_cast<void>(std::exchange(cell.self_, {}));
  }

  static constexpr int polls_per_round = 64;

  Driver& driver_;
  CountedPtr<Inbox<TaskCell>> inbox_;  // tasks that other threads woke
  TimerQueue timers_;
  IntrusiveQueue<TaskCell> ready_;  // tasks to poll
  IntrusiveList<TaskCell> tasks_;   // all tasks that were not let go
};

inline void TaskCell::wake() noexcept {
  // BEGIN SOLUTION(2f)
  // STUB: not_implemented("2f", "note the wake, and queue the task if it was idle");
  // release: the poll sees this thread's writes; acquire: the links, if this thread queues it.
  if (state_.exchange(notified, rt::memory_order_acq_rel) != idle) return;
  if (inbox_->is_current())
    executor_.ready_.push(*this);
  else
    inbox_->push(*this);
  // END SOLUTION
}

// Called by the executor's thread. A task that cancels itself during its poll ends after this poll.
// A task in a queue is let go when it is popped.
inline void TaskCell::cancel() noexcept {
  // BEGIN SOLUTION(2f)
  // STUB: if (has_future_) not_implemented("2f", "drop the future now, or after its poll");
  if (!has_future_) return;
  is_cancelled_ = true;
  if (is_polled_) return;
  const bool is_queued = state_.exchange(done, rt::memory_order_acq_rel) != idle;
  Executor::drop_future(*this);
  if (!is_queued) executor_.let_go(*this);
  // END SOLUTION
}

}  // namespace patina
