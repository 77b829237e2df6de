// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1d in this file. Give each test a unique title and a unique tag, such as
// [1d.my7] or [1d.my-idea].
//
// A Tracked value records its construction and destruction. The test fails if such a value leaks,
// is destroyed twice, or is read after its destruction. lives() counts the Tracked values that are
// alive, and the copies and moves so far.
//
// ending_of(f) runs f in a child process, and says whether f failed an assertion. blame_of(f)
// returns the source line that the failed assertion reports. You can compare that line with
// this_line().
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/arena.hpp>
#include <patina/owner.hpp>

#include <optional>

using namespace testkit;

TEST_CASE("A Borrow knows that its value has died", "[1d.my1]") {
  auto owner = std::optional(patina::Owner<Tracked>::make("a", 7));
  const auto borrow = owner->borrow();
  CHECK(borrow->value() == 7);
  step("destroy the Owner");
  owner.reset();
  CHECK(lives().alive == 0);
  CHECK(ending_of([&] { static_cast<void>(borrow->value()); }) == kAssertion);
}

TEST_CASE("A handle finds nothing once its value is removed", "[1d.my2]") {
  patina::Arena<int> arena;
  const auto handle = arena.insert(7);
  CHECK(arena.remove(handle).has_value());
  CHECK_FALSE(arena.contains(handle));
}
