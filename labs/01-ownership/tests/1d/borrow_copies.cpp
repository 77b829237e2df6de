// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: every kind of copy of a Borrow refers to the same value and blames the same line as the
// original.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/owner.hpp>

#include <optional>
#include <string>
#include <utility>

using namespace testkit;
using patina::Borrow;
using patina::Owner;

TEST_CASE("1d.26 Each copy of a Borrow blames the line where the original was taken", "[1d.26]") {
  auto owner = Owner<int>::make(1);
  auto other = Owner<int>::make(2);
  auto assigned = other.borrow();
  auto of_same_value = owner.borrow();
  const Borrow<int> original = owner.borrow();
  const std::string line_of_borrow = this_line(-1);
  const Borrow<const int> reader = std::as_const(owner).borrow();
  const std::string line_of_reader = this_line(-1);
  const Borrow<int> copy = original;  // NOLINT(performance-unnecessary-copy-initialization)
  const Borrow<const int> converted = original;
  assigned = original;
  of_same_value = original;
  step("destroy the value by assigning to its Owner, which is no reset; use -> on the Borrow");
  owner = Owner<int>::make(3);
  CHECK(blame_of([&] { original.operator->(); }) == line_of_borrow);
  step("use a Borrow that a const Owner gave");
  CHECK(blame_of([&] { static_cast<void>(*reader); }) == line_of_reader);
  step("use a copy of the Borrow");
  CHECK(blame_of([&] { *copy = 0; }) == line_of_borrow);
  step("use its conversion to a Borrow<const int>");
  CHECK(blame_of([&] { static_cast<void>(*converted); }) == line_of_borrow);
  step("use a Borrow that it was assigned to");
  CHECK(blame_of([&] { *assigned = 0; }) == line_of_borrow);
  step("use a Borrow that it was assigned to, and that referred to the same value before");
  CHECK(blame_of([&] { *of_same_value = 0; }) == line_of_borrow);
  step("convert the Borrow after its value has died, assign that over a live Borrow, and use it");
  Borrow<const int> late = other.borrow();
  late = original;
  CHECK(blame_of([&] { static_cast<void>(*late); }) == line_of_borrow);
}

TEST_CASE(
    "1d.27 A Borrow that is assigned to refers to the new value, also if it is its own source",
    "[1d.27]") {
  auto one = Owner<int>::make(1);
  auto two = Owner<int>::make(2);
  auto borrow = one.borrow();
  step("assign a Borrow of value 2 over a Borrow of value 1, and reset Owner 1");
  borrow = two.borrow();
  one.reset();
  REQUIRE(borrow.is_alive());
  CHECK(*borrow == 2);
  step("reset Owner 2, and assign its last Borrow to itself");
  two.reset();
  const auto& itself = borrow;
  borrow = itself;
  step_about(
      "own.no-false-life",
      "make a new value, which may get freed memory: the Borrow must not take it for its own");
  const auto three = Owner<int>::make(3);
  CHECK_FALSE(borrow.is_alive());
  auto four = Owner<int>::make(4);
  const auto of_four = four.borrow();
  four.reset();
  const std::string line_of_reset = this_line(-1);
  step("assign a Borrow of another dead value over it: it blames the reset of that value");
  borrow = of_four;
  CHECK(blame_of([&] { *borrow = 0; }) == line_of_reset);
  step("assign a Borrow of a live value over it");
  four = Owner<int>::make(5);
  borrow = four.borrow();
  CHECK(*borrow == 5);
}

// Copies a Borrow with `duplicate` and destroys the original. Then destroys the value and creates a
// new one, which the copy must not mistake for its own.
template <class Duplicate>
static void check_outlives_original(const Duplicate& duplicate) {
  auto owner = Owner<int>::make(1);
  std::optional<Borrow<int>> original = owner.borrow();
  const auto kept = duplicate(*original);
  original.reset();
  CHECK(*kept == 1);
  owner.reset();
  owner = Owner<int>::make(2);
  REQUIRE_FALSE(kept.is_alive());
}

TEST_CASE("1d.28 A copy of a Borrow that outlives the original never finds a new value",
          "[1d.28]") {
  step("keep only a copy of a Borrow; its value dies, and a new value may get the memory");
  check_outlives_original([](const Borrow<int>& borrow) { return borrow; });
  step("do the same with a conversion to a Borrow<const int>");
  check_outlives_original([](const Borrow<int>& borrow) { return Borrow<const int>(borrow); });
}
