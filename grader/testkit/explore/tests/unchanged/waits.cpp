// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests std::atomic::wait under the explorer, for several types. libstdc++'s implementation depends
// on the size of the type, and differs between releases.
#include <atomic>
#include <semaphore>

#include "expect.hpp"

namespace unchanged {
namespace {

struct Wrapped {  // not a scalar
  int value;
};

template <class T, std::memory_order order, bool notifies>
void wait_for_message() {
  std::atomic<T> word(T{-1});
  int message = 0;
  together(
      [&] {
        message = 7;
        word.store(T{1}, order);
        if (notifies) word.notify_one();
      },
      [&] {
        word.wait(T{-1}, order);
        seen(message);
      });
}

template <class T>
void test_waits_on() {
  constexpr std::memory_order ordered = std::memory_order::seq_cst;
  expect_outcomes({"7"}, "a wait orders the message", wait_for_message<T, ordered, true>);
  expect(Kind::race, "a relaxed wait", wait_for_message<T, std::memory_order::relaxed, true>);
  const Kind kind =
      testkit::explore::explore(quiet(), wait_for_message<T, ordered, false>).failure.kind;
  expect_true(kind == Kind::lost_wakeup || kind == Kind::deadlock, "a wait without a notification");
  wait_for_message<T, ordered, true>();  // on real threads
}

void time_out_twice() {
  std::binary_semaphore empty(0);
  const bool at_once = empty.try_acquire();
  seen(at_once, empty.try_acquire_for(std::chrono::milliseconds(1)));
}

}  // namespace

void test_waits() {
  test_waits_on<signed char>();
  test_waits_on<short>();
  test_waits_on<int>();
  test_waits_on<long>();
  test_waits_on<Wrapped>();
  expect_outcomes({"00"}, "an empty semaphore", time_out_twice);
  time_out_twice();  // in real time
}

}  // namespace unchanged
