// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tasks that hold latches, for tests of task 4f.
//
// Interface:
//   LatchWorld world            Latches, and an executor
//   Holder holder(executor, latches, keys)     a task that acquires keys, and holds them until it
//                               is told to let go
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/latches.hpp>
#include <patina/task.hpp>
#include <testkit/noted_call.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit {

class Holder {
 public:
  using Keys = std::vector<std::string>;

  Holder(patina::Executor& executor, patina::mvcc::Latches& latches, Keys keys)
      : executor_(executor),
        task_(executor.spawn(acquire(number_, latches, std::move(keys), held_))) {
    executor_.run_until_stalled();
  }
  Holder(Holder&&) = delete;

  bool holds() const { return held_.has_value(); }
  void let_go() {
    if (held_) note_parts("task ", number_, " lets its keys go");
    held_.reset();
    executor_.run_until_stalled();
  }
  // Destroys the task, whether it is still waiting for its keys or already holds them.
  void drop() {
    note_parts("task ", number_, " is dropped");
    task_.reset();
    let_go();
  }

 private:
  static patina::Task<> acquire(int number, patina::mvcc::Latches& latches, Keys keys,
                                std::optional<patina::mvcc::Latched>& held) {
    note_parts("task ", number, " asks for ", keys);
    held.emplace(co_await latches.acquire(std::move(keys)));
    note_parts("task ", number, " gets its keys");
  }

  static inline int made = 0;
  int number_ = ++made;  // identifies the task in a report
  patina::Executor& executor_;
  std::optional<patina::mvcc::Latched> held_;
  std::optional<patina::JoinHandle<void>> task_;
};

struct LatchWorld {
  patina::VirtualTime time;
  patina::Executor executor{time};
  patina::mvcc::Latches latches;
};

}  // namespace testkit
