// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2b in this file. Give each test a unique title and a unique tag, such as
// [2b.my7] or [2b.my-idea].
//
// The explorer runs the body (the lambda passed to explore()) many times, each time with another
// interleaving of the threads. It detects deadlocks, lost wake-ups and data races on an rt::cell
// automatically. Create all objects inside the body, and write check(condition, "what must be
// true") there in place of CHECK. Two or three threads with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/condvar.hpp>
#include <patina/mutex.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <utility>

using namespace testkit;

TEST_CASE("Two threads never hold the lock together", "[2b.my2]") {
  explore::explore([] {
    const patina::Mutex<patina::rt::cell<int>> count(std::in_place, 0);
    const auto add = [&] {
      auto guard = count.lock().value();
      guard->set(guard->get() + 1);
    };
    patina::rt::thread other(add);
    add();
    other.join();
    const auto guard = count.lock().value();
    check(guard->get() == 2, "both additions count");
  });
}
