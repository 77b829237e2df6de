// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A lost wake-up: the flag changes without the mutex, between the check and the sleep.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct KitchenBell {
  atomic<bool> ready = false;
  mutex m;
  condition_variable bell;

  void thread_a() {
    unique_lock lock(m);
    while (!ready) {
      bell.wait(lock);
    }
  }
  void thread_b() {
    ready = true;
    bell.notify_one();
  }

  ValueLabels labels() const { return {label("ready", ready), label("m", m), label("bell", bell)}; }
};

struct FixedKitchenBell : KitchenBell {
  void thread_b() {
    lock_guard guard(m);
    ready = true;
    bell.notify_one();
  }
};

const bool has_lost_wakeup = add_level<KitchenBell, FixedKitchenBell>();

}  // namespace
}  // namespace testkit::scheduler
