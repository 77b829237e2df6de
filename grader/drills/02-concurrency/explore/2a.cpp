// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2a in this file. Give each test a unique title and a unique tag, such as
// [2a.my7] or [2a.my-idea].
//
// The explorer runs the body (the lambda passed to explore()) many times, each time with another
// interleaving of the threads. It detects deadlocks, lost wake-ups and data races on an rt::cell
// automatically. Create all objects inside the body, and write check(condition, "what must be
// true") there in place of CHECK. Two or three threads with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/arc.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <optional>

using namespace testkit;

// The destructor writes to `words`. So the explorer reports a data race if another thread's read is
// not ordered before the destruction.
struct Note {
  patina::rt::cell<int> words{7};
  ~Note() { words.set(0); }
};

TEST_CASE("The last owner destroys the value after all reads", "[2a.my2]") {
  explore::explore([] {
    auto mine = std::optional(patina::Arc<Note>::make());
    patina::rt::thread other([own = mine->clone()] { check(own->words.get() == 7, "it lives"); });
    mine.reset();
    other.join();
  });
}
