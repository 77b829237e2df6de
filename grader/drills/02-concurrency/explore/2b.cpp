// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2b. Each needs a title of its own, and a tag of its own: [2b.my7], [2b.my-idea].
//
// The explorer runs the body again and again, each time in another order of its threads. It finds
// deadlocks, lost wake-ups and races on an rt::cell by itself. Make all objects inside the body,
// and write check(condition, "what must be true") there in place of CHECK. Two or three threads
// with one or two calls each are enough.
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
