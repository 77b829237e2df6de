// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedDeadlocks wraps the learner's Deadlocks (4g), so that a failure report shows its calls
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/deadlocks.hpp>
#include <testkit/mvcc/note_words.hpp>

#include <string>
#include <vector>

namespace testkit {

class NotedDeadlocks {
 public:
  using Timestamp = patina::mvcc::Timestamp;
  using Wait = patina::mvcc::Hold::Wait;

  std::vector<Wait> wait(const Wait& next) {
    return noted_call([&] { return deadlocks_.wait(next); }, "wait(", next, ")");
  }
  void pass_on(const std::string& key, Timestamp holder) {
    note_parts("pass_on(", key, ", holder ", holder.value(), ")");
    deadlocks_.pass_on(key, holder);
  }
  void stop(Timestamp waiter, const std::string& key) {
    note_parts("stop(waiter ", waiter.value(), ", ", key, ")");
    deadlocks_.stop(waiter, key);
  }

 private:
  patina::mvcc::Deadlocks deadlocks_;
};

}  // namespace testkit
