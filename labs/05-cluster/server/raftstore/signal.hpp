// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Signal: "there is work", for one task that waits for it.
//
// Interface:
//   signal.set()               there is
//   co_await signal.wait()     ready once it was set since the last wait was ready
// However often it is set before the task runs, the task runs only once. So a hundred requests
// cause one turn, one write and one sync. Thread rule: the executor's thread.
#pragma once

#include <patina/async/context.hpp>

#include <utility>

namespace patina::cluster {

class Signal {
 public:
  void set() {
    is_set_ = true;
    std::exchange(waker_, {}).wake();
  }

  class Wait {
   public:
    explicit Wait(Signal& signal) : signal_(signal) {}
    Poll<bool> poll(Context& context) {
      if (std::exchange(signal_.is_set_, false)) return true;
      signal_.waker_ = context.waker().clone();
      return Pending{};
    }

   private:
    Signal& signal_;
  };
  Wait wait() { return Wait(*this); }

 private:
  bool is_set_ = false;
  Waker waker_;
};

}  // namespace patina::cluster
