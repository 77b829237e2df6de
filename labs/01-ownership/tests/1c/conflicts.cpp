// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: for every function that borrows a RefCell: when the borrow is allowed, how long it lasts, and
// which source lines the message about a conflict names.
#include <testkit/awkward.hpp>
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>

#include <patina/ref_cell.hpp>

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Ref;
using patina::RefCell;

// Finds out with try_borrow and try_borrow_mut whether readers, a writer or nobody borrows the
// cell.
static std::string borrowers_of(const RefCell<int>& cell) {
  if (cell.try_borrow_mut().has_value()) return "nobody";
  return cell.try_borrow().has_value() ? "readers" : "a writer";
}

// The cell is borrowed: each way to change its value must assert, and blame its caller.
static void check_writes_conflict(RefCell<int>& cell, const std::string& borrower) {
  step("call borrow_mut while " + borrower + " borrows the cell");
  CHECK(blame_of([&] { static_cast<void>(cell.borrow_mut()); }) == this_line());
  step("call with_mut while " + borrower + " borrows the cell");
  CHECK(blame_of([&] { cell.with_mut([](int&) {}); }) == this_line());
  step("call replace while " + borrower + " borrows the cell");
  CHECK(blame_of([&] { cell.replace(8); }) == this_line());
  step("call into_inner while " + borrower + " borrows the cell");
  CHECK(blame_of([&] { static_cast<void>(std::move(cell).into_inner()); }) == this_line());
}

TEST_CASE("1c.21 Each function that borrows asserts on a conflict, and blames its caller's line",
          "[1c.21]") {
  RefCell<int> cell(7);
  {
    const auto reader = cell.borrow();
    check_writes_conflict(cell, "a reader");
  }
  const auto writer = cell.borrow_mut();
  check_writes_conflict(cell, "a writer");
  step("call with while a writer borrows the cell");
  CHECK(blame_of([&] { cell.with([](int) {}); }) == this_line());
}

TEST_CASE("1c.22 A conflict names the line of the first borrow since the cell was last free",
          "[1c.22]") {
  const RefCell<int> cell(7);
  const auto conflict = [&] { return death_of([&] { static_cast<void>(cell.borrow_mut()); }); };
  {
    step("take two readers, and cause a conflict: it names the first reader's line");
    std::optional<Ref<int>> first = cell.try_borrow();
    const std::string line_of_first = this_line(-1);
    const auto second = cell.borrow();
    CHECK(excerpt(conflict(), line_of_first) == line_of_first);
    step("drop the first reader, and let try_borrow_mut fail: it is still the same line");
    first.reset();
    CHECK_FALSE(cell.try_borrow_mut().has_value());
    CHECK(excerpt(conflict(), line_of_first) == line_of_first);
  }
  step("borrow the free cell with try_borrow_mut: now a conflict names this line");
  const auto writer = cell.try_borrow_mut();
  const std::string line_of_writer = this_line(-1);
  CHECK_FALSE(cell.try_borrow().has_value());
  CHECK(excerpt(conflict(), line_of_writer) == line_of_writer);
}

TEST_CASE("1c.23 A conflict inside with or with_mut names the line of that call", "[1c.23]") {
  const RefCell<int> cell(7);
  const auto write = [&](int) { cell.replace(8); };
  step("write to the cell from inside with");
  CHECK(excerpt(death_of([&] { cell.with(write); }), this_line()) == this_line());
  step("write to the cell from inside with_mut");
  CHECK(excerpt(death_of([&] { cell.with_mut(write); }), this_line()) == this_line());
}

TEST_CASE("1c.24 with is one more reader of the value itself, for as long as its function runs",
          "[1c.24]") {
  const RefCell<int> cell(7);
  step("ask from inside with who borrows the cell");
  CHECK(cell.with([&](int) { return borrowers_of(cell); }) == "readers");
  CHECK(borrowers_of(cell) == "nobody");
  {
    step("call with while another reader lives: both see the same object");
    const auto reader = cell.borrow();
    CHECK(cell.with([](const int& value) { return &value; }) == &*reader);
    step("ask after with has returned: the other reader still borrows the cell");
    CHECK(borrowers_of(cell) == "readers");
  }
  CHECK(borrowers_of(cell) == "nobody");
  step("call with and with_mut with a function object that counts: the object itself is called");
  auto count = [calls = 0](int) mutable { return ++calls; };
  CHECK(cell.with(count) == 1);
  CHECK(cell.with_mut(count) == 2);
  CHECK(count(0) == 3);
  step("return the value by reference from with_mut: the result is a copy, and the value stays");
  const RefCell<Tracked> object(Tracked("a", 7));
  CHECK(object.with_mut([](Tracked& value) -> Tracked& { return value; }).value() == 7);
  CHECK(object.with([](const Tracked& value) { return value.value(); }) == 7);
}

TEST_CASE("1c.25 If the function of with, with_mut or map throws, the borrow ends", "[1c.25]") {
  const RefCell<int> cell(7);
  const auto fail = [](auto& value) -> decltype(value) { throw std::runtime_error("it failed"); };
  step("throw from the function of with");
  CHECK_THROWS_AS(cell.with(fail), std::runtime_error);
  CHECK(borrowers_of(cell) == "nobody");
  step("throw from the function of with_mut");
  CHECK_THROWS_AS(cell.with_mut(fail), std::runtime_error);
  CHECK(borrowers_of(cell) == "nobody");
  step("throw from the function of map, on a temporary Ref and on a temporary RefMut");
  CHECK_THROWS_AS(cell.borrow().map(fail), std::runtime_error);
  CHECK_THROWS_AS(cell.borrow_mut().map(fail), std::runtime_error);
  CHECK(borrowers_of(cell) == "nobody");
}

TEST_CASE("1c.26 An 8-bit count holds 127 readers, and the 128th asserts", "[1c.26]") {
  const RefCell<int, std::int8_t> cell(7);
  std::vector<Ref<int, std::int8_t>> readers;
  step("hold 127 readers, which still fit");
  while (readers.size() < 127) readers.push_back(cell.borrow());
  step("ask for one more with borrow, and with try_borrow");
  CHECK(ending_of([&] { static_cast<void>(cell.borrow()); }) == kAssertion);
  CHECK(ending_of([&] { static_cast<void>(cell.try_borrow()); }) == kAssertion);
  step("drop all readers, and borrow the cell to write");
  readers.clear();
  CHECK(cell.try_borrow_mut().has_value());
}

TEST_CASE("1c.27 A RefCell is not destroyed while a writer borrows it", "[1c.27]") {
  step("destroy a cell while its RefMut lives: the assertion blames the line of the borrow");
  std::optional<RefCell<int>> cell(std::in_place, 7);
  const auto writer = cell->borrow_mut();
  CHECK(blame_of([&] { cell.reset(); }) == this_line(-1));
}

TEST_CASE("1c.28 replace and into_inner move the value, even if it could be copied", "[1c.28]") {
  RefCell<Tracked> cell(Tracked("a", 1));
  step("replace the value");
  CHECK(cell.replace(Tracked("b", 2)).value() == 1);
  CHECK(lives().copies == 0);
  step("give the value up with into_inner");
  const Tracked inner = std::move(cell).into_inner();
  CHECK(inner.value() == 2);
  CHECK(lives().copies == 0);
  step(std::string("replace a value, and call into_inner") + kAwkward);
  RefCell<Awkward> awkward(Awkward("c", 3));
  CHECK(awkward.replace(Awkward("d", 4)).value() == 3);
  const Awkward last = std::move(awkward).into_inner();
  CHECK(last.value() == 4);
  CHECK(lives().copies == 0);
  // The contract: "while a Ref lives the value does not change". 1c.33 checks this for replace.
  step_about("own.readers-or-writer", "call into_inner; the value's move calls try_borrow");
  Callbacks callbacks;
  RefCell<Reentrant> watched(std::in_place, "e", 5, callbacks);
  int moves = 0;  // only the first one changes the value in the cell
  callbacks.on_move = [&] {
    if (++moves == 1) check(!watched.try_borrow(), "no Ref can be taken while the value moves out");
  };
  const auto moved_out = std::move(watched).into_inner();
  CHECK(moved_out.value() == 5);
}
