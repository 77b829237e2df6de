// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1c in this file. Give each test a unique title and a unique tag, such as
// [1c.my7] or [1c.my-idea].
//
// ending_of(f) runs f in a child process, and says whether f failed an assertion. blame_of(f)
// returns the source line that the failed assertion reports. You can compare that line with
// this_line().
//
// A Tracked value records its construction and destruction. The test fails if such a value leaks,
// is destroyed twice, or is read after its destruction. lives() counts the Tracked values that are
// alive, and the copies and moves so far.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/cell.hpp>
#include <patina/ref_cell.hpp>

using namespace testkit;

TEST_CASE("A const Cell can be set", "[1c.my1]") {
  const patina::Cell<int> cell(7);
  cell.set(8);
  CHECK(cell.get() == 8);
}

TEST_CASE("Nobody writes while somebody reads", "[1c.my2]") {
  const patina::RefCell<int> cell(7);
  step("borrow the value, and ask to change it");
  const auto reader = cell.borrow();
  CHECK_FALSE(cell.try_borrow_mut().has_value());
  CHECK(blame_of([&] { static_cast<void>(cell.borrow_mut()); }) == this_line());
}
