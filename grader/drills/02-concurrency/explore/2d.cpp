// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2d in this file. Give each test a unique title and a unique tag, such as
// [2d.my7] or [2d.my-idea].
//
// The explorer runs the body (the lambda passed to explore()) many times, each time with another
// interleaving of the threads. It detects deadlocks, lost wake-ups and data races on an rt::cell
// automatically. Create all objects inside the body, and write check(condition, "what must be
// true") there in place of CHECK. Two or three threads with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/lend.hpp>
#include <patina/rt/cell.hpp>
#include <patina/scope.hpp>

using namespace testkit;

// PATINA_UNSAFE_SYNC claims that threads can safely share a Counter. The explorer does not trust
// that claim, and still reports any data race on `count`.
struct Counter {
  mutable patina::rt::cell<int> count{0};
  PATINA_UNSAFE_SYNC(Counter, true);
};

static void count_one(patina::Lent<Counter> counter) { counter->count.set(1); }

TEST_CASE("A scope ends only after its threads", "[2d.my2]") {
  explore::explore([] {
    const Counter counter;
    patina::scope([&](patina::Scope& scope) { scope.spawn(count_one, patina::lend(counter)); });
    check(counter.count.get() == 1, "the thread has counted");
  });
}
