// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: a guard still holds exactly one borrow after a move, an assignment or a call of map.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/ref_cell.hpp>

#include <string>
#include <utility>

using namespace testkit;
using patina::Ref;
using patina::RefCell;
using patina::RefMut;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

static std::string state_of(const RefCell<int>& cell) {
  if (cell.try_borrow_mut().has_value()) return "free";
  return cell.try_borrow().has_value() ? "read" : "written";
}

static const auto kWhole = [](auto& value) -> auto& { return value; };

template <class Guard>
static void check_guard_is_gone(Guard& guard, const std::string& name) {
  step("use * on " + name);
  CHECK(ending_of([&] { static_cast<void>(*guard); }) == kAssertion);
  step("use -> on " + name);
  CHECK(ending_of([&] { guard.operator->(); }) == kAssertion);
  step("call map on " + name);
  CHECK(ending_of([&] { static_cast<void>(std::move(guard).map(kWhole)); }) == kAssertion);
}

TEST_CASE("1c.29 Each use of a guard asserts after a move or map has taken its borrow", "[1c.29]") {
  const RefCell<int> read(1);
  auto reader = read.borrow();
  auto next_reader = std::move(reader);
  check_guard_is_gone(reader, "a moved-from Ref");
  const auto read_part = std::move(next_reader).map(kWhole);
  check_guard_is_gone(next_reader, "a Ref after map");
  const RefCell<int> written(2);
  auto writer = written.borrow_mut();
  auto next_writer = std::move(writer);
  check_guard_is_gone(writer, "a moved-from RefMut");
  const auto written_part = std::move(next_writer).map(kWhole);
  check_guard_is_gone(next_writer, "a RefMut after map");
}

TEST_CASE("1c.30 Assignment to a guard ends its old borrow, and takes over the new one",
          "[1c.30]") {
  const RefCell<int> one(1);
  const RefCell<int> two(2);
  {
    auto writer = one.borrow_mut();
    auto source = two.borrow_mut();
    step("move-assign a RefMut of cell two over a RefMut of cell one");
    writer = std::move(source);
    CHECK(*writer == 2);
    CHECK(state_of(one) == "free");
    CHECK(state_of(two) == "written");
    step_about("own.self-move", "swap the guard with itself: it keeps its borrow");
    std::swap(writer, writer);
    CHECK(state_of(two) == "written");
  }
  {
    step("assign a Ref of cell two over a Ref of cell one");
    auto reader = one.borrow();
    reader = two.borrow();
    CHECK(*reader == 2);
    CHECK(state_of(one) == "free");
    step("assign another Ref of the same cell over it, and destroy the guard");
    reader = two.borrow();
    CHECK(state_of(two) == "read");
  }
  CHECK(state_of(two) == "free");
}

TEST_CASE("1c.31 map calls its function once, while the value is borrowed", "[1c.31]") {
  const RefCell<int> cell(7);
  std::string states_seen;
  const auto look = [&](auto& value) -> auto& {
    states_seen += state_of(cell) + ";";
    return value;
  };
  step("map a Ref with a function that looks at the cell, and destroy the new guard");
  static_cast<void>(cell.borrow().map(look));
  CHECK(std::exchange(states_seen, "") == "read;");
  CHECK(state_of(cell) == "free");
  step("do the same with a RefMut");
  static_cast<void>(cell.borrow_mut().map(look));
  CHECK(states_seen == "written;");
  CHECK(state_of(cell) == "free");
}

template <class Guard>
constexpr bool kStarCompiles = requires { *std::declval<Guard>(); };
template <class Guard>
constexpr bool kArrowCompiles = requires { std::declval<Guard>().operator->(); };

TEST_CASE("1c.32 A temporary guard gives no reference, even if it is const", "[1c.32]") {
  const RefCell<int> cell(7);
  const auto named = cell.borrow();
  CHECK(*named == 7);
  step("ask whether * and -> compile on a const rvalue Ref");
  CHECK_FALSE(kStarCompiles<const Ref<int>>);
  CHECK_FALSE(kArrowCompiles<const Ref<int>>);
  step("ask whether * and -> compile on a const rvalue RefMut");
  CHECK_FALSE(kStarCompiles<const RefMut<int>>);
  CHECK_FALSE(kArrowCompiles<const RefMut<int>>);
}

// NOLINTEND(bugprone-use-after-move)
