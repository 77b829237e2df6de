// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A race condition: what a thread has checked is no longer true when it acts.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct LastSeat {
  atomic<int> seats = 1;

  void thread_a() {
    if (seats > 0) {
      seats -= 1;  // sold
    }
  }
  void thread_b() {
    if (seats > 0) {
      seats -= 1;  // sold
    }
  }

  void check_end() const { check(seats == 0, "the seat is sold once"); }
  ValueLabels labels() const { return {label("seats", seats)}; }
};

struct FixedLastSeat : LastSeat {
  mutex desk;

  void thread_a() {
    lock_guard guard(desk);
    if (seats > 0) {
      seats -= 1;  // sold
    }
  }
  void thread_b() {
    lock_guard guard(desk);
    if (seats > 0) {
      seats -= 1;  // sold
    }
  }

  ValueLabels labels() const { return {label("seats", seats), label("desk", desk)}; }
};

const bool has_race_condition = add_level<LastSeat, FixedLastSeat>();

}  // namespace
}  // namespace testkit::scheduler
