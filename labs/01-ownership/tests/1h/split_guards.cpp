// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1h: how clone, filter_map and map_split change the borrow count, and what happens to the guard
// that is passed to them.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/noted_parts.hpp>
#include <testkit/rule.hpp>

#include <patina/ref_cell.hpp>
#include <patina/ref_split.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>

using namespace testkit;
using noted::filter_map;
using noted::map_split;
using noted::overlap;
using patina::Ref;
using patina::RefCell;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

struct Range {
  int low = 1;
  int high = 2;
};
static const auto kEnds = [](auto& range) { return std::tie(range.low, range.high); };
static const auto kHigh = [](auto& range) { return &range.high; };

static std::string state_of(const RefCell<Range>& cell) {
  if (cell.try_borrow_mut().has_value()) return "free";
  return cell.try_borrow().has_value() ? "read" : "written";
}

TEST_CASE("1h.16 Two objects overlap iff they have a byte in common, in either order", "[1h.16]") {
  const struct {
    char before = 0;
    std::array<char, 4> word{};
    char after = 0;
  } bytes;
  step("ask about an object and itself, its first byte and its last byte");
  CHECK(overlap(bytes.word, bytes.word));
  CHECK(overlap(bytes.word, bytes.word.front()));
  CHECK(overlap(bytes.word, bytes.word.back()));
  step("ask about its first and its last byte, with the byte as the first argument");
  CHECK(overlap(bytes.word.front(), bytes.word));
  CHECK(overlap(bytes.word.back(), bytes.word));
  step("ask about a part in the middle, which touches neither end, in both orders");
  CHECK(overlap(bytes, bytes.word));
  CHECK(overlap(bytes.word, bytes));
  step("ask about its neighbours, which touch it but share no byte, in both orders");
  CHECK_FALSE(overlap(bytes.word, bytes.before));
  CHECK_FALSE(overlap(bytes.word, bytes.after));
  CHECK_FALSE(overlap(bytes.before, bytes.word));
  CHECK_FALSE(overlap(bytes.after, bytes.word));
}

TEST_CASE("1h.17 map_split of a RefMut checks for overlap in either order, and keeps the order",
          "[1h.17]") {
  const RefCell<Range> cell(Range{});
  step("split into a member and the whole, in this order, and into the same member twice");
  const auto part_first = [](Range& range) { return std::tie(range.high, range); };
  const auto twice = [](Range& range) { return std::tie(range.low, range.low); };
  CHECK(blame_of([&] { map_split(cell.borrow_mut(), part_first); }) == this_line());
  CHECK(blame_of([&] { map_split(cell.borrow_mut(), twice); }) == this_line());
  step("split into a member and the whole as const, in both orders: a half still writes");
  const auto const_first = [](Range& range) { return std::tie(std::as_const(range), range.high); };
  const auto const_last = [](Range& range) { return std::tie(range.high, std::as_const(range)); };
  CHECK(blame_of([&] { map_split(cell.borrow_mut(), const_first); }) == this_line());
  CHECK(blame_of([&] { map_split(cell.borrow_mut(), const_last); }) == this_line());
  step("split into parts outside the value's own bytes, as the elements of a vector are");
  Range outside;
  int* other = &outside.high;
  const auto elements = [&](Range&) { return std::tie(outside.low, *other); };
  static_cast<void>(map_split(cell.borrow_mut(), elements));
  step("split with the same function again, which now returns one such part twice");
  other = &outside.low;
  CHECK(blame_of([&] { map_split(cell.borrow_mut(), elements); }) == this_line());
  step("split into two neighbours, the later one first");
  const auto backwards = [](Range& range) { return std::tie(range.high, range.low); };
  const auto halves = map_split(cell.borrow_mut(), backwards);
  step_about("own.called-once", "read the halves, which must be in the order of the function");
  CHECK(*halves.first == 2);
  CHECK(*halves.second == 1);
}

TEST_CASE("1h.18 Each half of a Ref, and each clone, is one reader of the whole cell", "[1h.18]") {
  const RefCell<Range> cell(Range{});
  for (const bool first_goes_first : {true, false}) {
    step("split a Ref");
    auto halves = map_split(cell.borrow(), kEnds);
    std::optional<Ref<int>> low(std::move(halves.first));
    std::optional<Ref<int>> high(std::move(halves.second));
    CHECK(**low == 1);
    CHECK(**high == 2);
    auto& last = first_goes_first ? high : low;
    step(first_goes_first ? "drop the first half" : "drop the second half");
    (first_goes_first ? low : high).reset();
    CHECK(state_of(cell) == "read");
    step("clone the other half, and drop that half");
    std::optional<Ref<int>> copy = clone(*last);
    CHECK(&**copy == &**last);
    last.reset();
    CHECK(state_of(cell) == "read");
    step("drop the clone");
    copy.reset();
    CHECK(state_of(cell) == "free");
  }
}

// `guard` must lose its borrow in a successful map_split or filter_map, and keep it otherwise.
template <class Borrow>
static void check_guard_is_used_up(const RefCell<Range>& cell, const Borrow& borrow,
                                   const std::string& kind) {
  auto guard = borrow();
  const std::string borrowed = state_of(cell);
  step("call map_split on a " + kind + " with a function that throws: the guard lives on");
  const auto fail = [](auto& range) -> decltype(kEnds(range)) { throw std::runtime_error("no"); };
  CHECK_THROWS_AS(map_split(std::move(guard), fail), std::runtime_error);
  REQUIRE(state_of(cell) == borrowed);
  step("call filter_map on it with a function that finds nothing: the guard lives on");
  const auto nothing = [](auto& range) -> decltype(kHigh(range)) { return nullptr; };
  CHECK_FALSE(filter_map(std::move(guard), nothing).has_value());
  REQUIRE(state_of(cell) == borrowed);
  step("split the " + kind + " and drop the halves: the guard is gone, so the cell is free");
  static_cast<void>(map_split(std::move(guard), kEnds));
  REQUIRE(state_of(cell) == "free");
  step("narrow a new " + kind + " with filter_map: the part holds the borrow, and nothing else");
  guard = borrow();
  auto part = filter_map(std::move(guard), kHigh);
  CHECK(state_of(cell) == borrowed);
  part.reset();
  REQUIRE(state_of(cell) == "free");
}

// Adds guards recursively until the borrow count is full; the exact limit depends on the solution
// of task 1c. Then checks that map_split works when there is room for just one more guard. Returns
// true iff the count was already full when this call began.
template <class Guard>
static bool check_at_full_count(Guard guard, const std::string& kind, int guards = 1) {
  const auto another = [&] { return patina::RefAccess::another(guard, *guard); };
  // An 8-bit count cannot hold this many guards, so it has wrapped around. Test 1h.22 reports that.
  if (guards > 256) return false;
  if (guards > 120 && death_of([&] { static_cast<void>(another()); }).asserted()) {
    // If map from task 1c also asserts at a full count, skip the check: 1h is not at fault.
    const auto low = [](auto& range) -> auto& { return range.low; };
    return !death_of([&] { static_cast<void>(std::move(guard).map(low)); }).asserted();
  }
  if (check_at_full_count(another(), kind, guards + 1)) {
    step("split a " + kind + " while the 8-bit count has room for one more guard: that is enough");
    static_cast<void>(map_split(std::move(guard), kEnds));
  }
  return false;
}

TEST_CASE(
    "1h.19 map_split and filter_map take over the guard's borrow if they succeed, and only then",
    "[1h.19]") {
  const RefCell<Range> cell(Range{});
  const auto read = [&] { return cell.borrow(); };
  const auto write = [&] { return cell.borrow_mut(); };
  check_guard_is_used_up(cell, read, "Ref");
  check_guard_is_used_up(cell, write, "RefMut");
  const RefCell<Range, std::int8_t> small(Range{});
  check_at_full_count(small.borrow(), "Ref");
  check_at_full_count(small.borrow_mut(), "RefMut");
}

TEST_CASE("1h.20 map_split and filter_map call their function once", "[1h.20]") {
  const RefCell<Range> cell(Range{});
  int calls = 0;
  const auto ends = [&](auto& range) { return ++calls, kEnds(range); };
  const auto high = [&](auto& range) { return ++calls, kHigh(range); };
  step("split a Ref");
  static_cast<void>(map_split(cell.borrow(), ends));
  CHECK(std::exchange(calls, 0) == 1);
  step("split a RefMut");
  static_cast<void>(map_split(cell.borrow_mut(), ends));
  CHECK(std::exchange(calls, 0) == 1);
  step("narrow a Ref with filter_map");
  static_cast<void>(filter_map(cell.borrow(), high));
  CHECK(std::exchange(calls, 0) == 1);
  step("narrow a RefMut with filter_map");
  static_cast<void>(filter_map(cell.borrow_mut(), high));
  CHECK(calls == 1);
}

template <class Guard>
static void check_refuses_moved_from(Guard& guard, const std::string& kind) {
  const auto nothing = [](auto& range) -> decltype(kHigh(range)) { return nullptr; };
  step("call map_split on a moved-from " + kind);
  CHECK(ending_of([&] { map_split(std::move(guard), kEnds); }) == kAssertion);
  step("call filter_map on a moved-from " + kind + ", with a function that finds nothing");
  CHECK(ending_of([&] { static_cast<void>(filter_map(std::move(guard), nothing)); }) == kAssertion);
}

TEST_CASE("1h.21 clone, map_split and filter_map assert on a moved-from guard", "[1h.21]") {
  const RefCell<Range> cell(Range{});
  auto reader = cell.borrow();
  static_cast<void>(map_split(std::move(reader), kEnds));
  step("clone a Ref that was split");
  CHECK(ending_of([&] { static_cast<void>(clone(reader)); }) == kAssertion);
  check_refuses_moved_from(reader, "Ref");
  auto writer = cell.borrow_mut();
  const auto next_writer = std::move(writer);
  check_refuses_moved_from(writer, "RefMut");
}

// Splits `guard` 200 times into a spare number and the rest, and leaks each spare half.
template <class Guard>
static void leak_halves(Guard guard) {
  static std::array<int, 200> spares;
  for (int& spare : spares) {
    auto halves = map_split(std::move(guard), [&](auto& rest) { return std::tie(spare, rest); });
    new auto(std::move(halves.first));
    guard = std::move(halves.second);
  }
}

TEST_CASE("1h.22 A split whose second half can't be counted asserts, for writers too", "[1h.22]") {
  const RefCell<Range, std::int8_t> cell(Range{});
  static_cast<void>(map_split(cell.borrow_mut(), kEnds));
  step("split a RefMut 200 times and leak the halves, which an 8-bit count can't hold");
  CHECK(ending_of([&] { leak_halves(cell.borrow_mut()); }) == kAssertion);
  step("do the same with a Ref");
  CHECK(ending_of([&] { leak_halves(cell.borrow()); }) == kAssertion);
}

// NOLINTEND(bugprone-use-after-move)
