// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A deadlock: two threads take two locks in opposite orders.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct TwoTransfers {
  mutex wallet;
  mutex savings;
  atomic<int> saved = 50;

  void thread_a() {
    lock_guard from(wallet);
    lock_guard to(savings);
    saved += 20;
  }
  void thread_b() {
    lock_guard from(savings);
    lock_guard to(wallet);
    saved -= 10;
  }

  ValueLabels labels() const {
    return {label("wallet", wallet), label("savings", savings), label("saved", saved)};
  }
};

struct FixedTwoTransfers : TwoTransfers {
  void thread_b() {
    lock_guard to(wallet);
    lock_guard from(savings);
    saved -= 10;
  }
};

const bool has_deadlock = add_level<TwoTransfers, FixedTwoTransfers>();

}  // namespace
}  // namespace testkit::scheduler
