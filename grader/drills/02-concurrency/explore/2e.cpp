// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2e in this file. Give each test a unique title and a unique tag, such as
// [2e.my7] or [2e.my-idea].
//
// The explorer runs the body (the lambda passed to explore()) many times, each time with another
// interleaving of the threads. It detects deadlocks, lost wake-ups and data races on an rt::cell
// automatically. Create all objects inside the body, and write check(condition, "what must be
// true") there in place of CHECK. Two or three threads with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/ring.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;

TEST_CASE("A consumer sees what its producer wrote before the push", "[2e.my2]") {
  explore::explore([] {
    patina::rt::cell<int> payload{0};
    patina::Ring<int> ring(1);
    patina::rt::thread producer([&] {
      payload.set(7);
      check(ring.push(1).has_value(), "there is room");
    });
    if (ring.pop().has_value()) check(payload.get() == 7, "the payload is written");
    producer.join();
  });
}
