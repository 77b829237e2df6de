// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 1c. Each needs a title of its own, and a tag of its own: [1c.my7], [1c.my-idea].
//
// ending_of(f) runs f in a child process, and says whether it asserted. blame_of(f) is the line
// that the assertion blames, which you can compare with this_line().
//
// A Tracked value reports its life: the test fails if it leaks, is destroyed twice, or is read
// after its end. lives() counts what is alive, and the copies and moves so far.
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
