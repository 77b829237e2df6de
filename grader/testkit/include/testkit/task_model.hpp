// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model of when an Executor (task 2f) must poll its tasks. Each task is identified by a number.
//
// Interface: the test tells a TaskModel of each spawn, wake, poll and end, and the model checks it.
// Thread rule: the test has no other thread.
#pragma once

#include <testkit/check.hpp>

#include <cstddef>
#include <iterator>
#include <map>
#include <set>

namespace testkit {

// The contract fixes the order only among tasks that were woken by the same kind of cause. So an
// executor may have a separate queue for each cause.
enum class WakeCause { spawned, from_outside, by_other_task, by_itself, by_destructor };

class TaskModel {
 public:
  // Spawning a task also queues it for its first poll.
  void spawn(std::size_t task) {
    alive_.insert(task);
    wake(task, WakeCause::spawned);
  }

  // Waking a task that is queued already, or has ended, changes nothing.
  void wake(std::size_t task, WakeCause cause) {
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

  // Call it when the task has finished or was cancelled.
  void end(std::size_t task) {
    alive_.erase(task);
    queued_.erase(task);
  }

  bool has_ended(std::size_t task) const { return !alive_.contains(task); }

  bool is_queued(std::size_t task) const { return queued_.contains(task); }

  void check_stalled() const {
    check(queued_.empty(), "async.no-lost-wake",
          "each task that was spawned or woken has been polled");
  }

  void check_futures(long count) const {
    check(count == std::ssize(alive_), "async.cancel", "a future lives as long as its task");
  }

 private:
  struct Place {
    WakeCause cause;
    int ticket;
  };
  std::set<std::size_t> alive_;
  std::map<std::size_t, Place> queued_;
  std::map<WakeCause, int> last_served_;
  int tickets_ = 0;
};

}  // namespace testkit
