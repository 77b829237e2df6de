// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2a. Each needs a title of its own, and a tag of its own: [2a.my7], [2a.my-idea].
//
// The explorer runs the body again and again, each time in another order of its threads. It finds
// deadlocks, lost wake-ups and races on an rt::cell by itself. Make all objects inside the body,
// and write check(condition, "what must be true") there in place of CHECK. Two or three threads
// with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/arc.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <optional>

using namespace testkit;

// Its destructor writes, so it races with any read that is not ordered before it.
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
