// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a under the explorer: who may write, while others come and go.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/arc.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <optional>
#include <utility>

using namespace testkit;
using patina::Arc;
using patina::rt::thread;

struct Document {
  patina::rt::cell<int> pages{300};
};

TEST_CASE("2a.17 Everything that former owners have read happens before a sole owner writes",
          "[2a.17]") {
  step("read and drop in one thread; ask get_mut in the other, and write if it says yes");
  explore::explore([] {
    auto mine = Arc<Document>::make();
    thread reader([own = mine.clone()] { static_cast<void>(own->pages.get()); });
    if (Document* const document = mine.get_mut()) document->pages.set(400);
    reader.join();
    testkit::check(mine.get_mut() != nullptr, "a sole owner may write");
  });
}

TEST_CASE("2a.18 get_mut says yes only if nobody can become an owner while you write",
          "[2a.18]") {
  step("downgrade, drop, and upgrade in one thread; ask get_mut in the other");
  explore::explore([] {
    auto mine = Arc<Document>::make();
    thread other([own = std::optional(mine.clone())]() mutable {
      const auto weak = own->downgrade();
      own.reset();
      const auto back = weak.upgrade();
      if (back.has_value()) static_cast<void>((*back)->pages.get());
    });
    if (Document* const document = mine.get_mut()) document->pages.set(400);
    other.join();
  });
}

// A value that can be moved out, and says when it was.
struct Letter {
  patina::rt::cell<bool> is_here{true};
  Letter() = default;
  Letter(Letter&& other) { other.is_here.set(false); }
};

TEST_CASE("2a.19 Either the last owner takes the value out, or an upgrade gets it, never both",
          "[2a.19]") {
  step("try_unwrap in one thread, upgrade in the other");
  explore::explore([] {
    auto mine = Arc<Letter>::make();
    thread other([weak = mine.downgrade()] {
      const auto found = weak.upgrade();
      if (found.has_value())
        testkit::check((*found)->is_here.get(), "an upgrade finds the value in its place");
    });
    const auto letter = std::move(mine).try_unwrap();
    if (letter.has_value()) testkit::check(letter->is_here.get(), "the value came whole");
    other.join();
  });
}

TEST_CASE("2a.27 weak_count shows no trace of a get_mut that runs in another thread", "[2a.27]") {
  step("ask get_mut in one thread, and count the ArcWeaks in the other");
  explore::explore([] {
    auto mine = Arc<int>::make(7);
    auto theirs = mine.clone();
    thread other([&] { testkit::check(theirs.get_mut() == nullptr, "there are two owners"); });
    testkit::check(weak_count(mine) == 0, "weak_count is 0 if nobody has made an ArcWeak");
    other.join();
  });
}

TEST_CASE("2a.28 Everything that former owners have read happens before try_unwrap moves the value",
          "[2a.28]") {
  step("read and drop in one thread, and try_unwrap in the other");
  explore::explore([] {
    auto mine = Arc<Letter>::make();
    thread reader([own = mine.clone()] { static_cast<void>(own->is_here.get()); });
    static_cast<void>(std::move(mine).try_unwrap());
    reader.join();
  });
}

struct Draft {
  patina::rt::cell<int> pages{300};
  Draft() = default;
  Draft(const Draft& other) : pages(other.pages.get()) {}
};

TEST_CASE("2a.29 make_mut never writes to a value that an upgrade in another thread has got",
          "[2a.29]") {
  step("upgrade, drop the ArcWeak and read in one thread; write through make_mut in the other");
  explore::explore([] {
    auto mine = Arc<Draft>::make();
    thread other([weak = std::optional(mine.downgrade())]() mutable {
      const auto found = weak->upgrade();
      weak.reset();
      if (found) testkit::check((*found)->pages.get() == 300, "another owner sees no change");
    });
    mine.make_mut().pages.set(400);
    other.join();
  });
}
