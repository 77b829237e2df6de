// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a under the explorer: two threads add to one count, and no update is lost.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/arc.hpp>
#include <patina/rt/thread.hpp>

#include <optional>

using namespace testkit;
using patina::Arc;
using patina::ArcWeak;
using patina::rt::thread;

TEST_CASE("2a.32 If two threads clone at the same time, both clones are counted", "[2a.32]") {
  step("clone one of two owners in each thread, in every order");
  explore::explore([] {
    const auto mine = Arc<int>::make(7);
    const auto theirs = mine.clone();
    std::optional<Arc<int>> their_clone;
    thread other([&] { their_clone.emplace(theirs); });
    const auto my_clone = mine.clone();
    other.join();
    testkit::check(strong_count(mine) == 4, "two owners and two clones count as four");
  });
}

TEST_CASE("2a.33 If two threads copy and upgrade ArcWeaks at the same time, all are counted",
          "[2a.33]") {
  step("copy and upgrade one of two ArcWeaks in each thread, in every order");
  explore::explore([] {
    const auto owner = Arc<int>::make(7);
    const auto mine = owner.downgrade();
    const auto theirs = owner.downgrade();
    std::optional<ArcWeak<int>> my_copy, their_copy;
    std::optional<Arc<int>> their_owner;
    thread other([&] { their_owner = their_copy.emplace(theirs).upgrade(); });
    const auto my_owner = my_copy.emplace(mine).upgrade();
    other.join();
    testkit::check(weak_count(owner) == 4, "two ArcWeaks and two copies count as four");
    testkit::check(my_owner && their_owner, "an upgrade succeeds while the value has an owner");
    testkit::check(strong_count(owner) == 3, "an owner and two upgrades count as three");
  });
}
