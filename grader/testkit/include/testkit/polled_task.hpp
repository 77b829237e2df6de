// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PolledTask lets a test of task 2k or 2l poll a future by hand, without an executor. It provides
// the Waker, and records whether the future has woken it.
//
// Interface:
//   task.poll(future)          polls with the Waker of the poll before
//   task.poll(future, true)    polls with a new Waker, as if the future had moved to another task
//   task.waits()               the latest poll was pending
//   task.is_woken()            the Waker of the latest poll was woken, in or after that poll
//   task.sleeps()              it waits, and is not woken
//   task.forget()              call it when the future was dropped
// Thread rule: the test has no other thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/async/flag_waker.hpp>

namespace testkit {

class PolledTask {
 public:
  template <class Future>
  auto poll(Future& future, bool has_new_waker = false) {
    if (has_new_waker) flag_ = {};
    wakes_before_ = flag_.wakes();
    patina::Context context(flag_.waker());
    auto answer = future.poll(context);
    waits_ = !answer.is_ready();
    return answer;
  }
  bool waits() const { return waits_; }
  bool is_woken() const { return flag_.wakes() > wakes_before_; }
  bool sleeps() const { return waits() && !is_woken(); }
  void forget() { waits_ = false; }

 private:
  patina::FlagWaker flag_;
  int wakes_before_ = 0;
  bool waits_ = false;
};

// Returns a suffix for the text of a step that polls.
inline const char* waker_words(bool has_new_waker) {
  return has_new_waker ? " with a new Waker" : "";
}

}  // namespace testkit
