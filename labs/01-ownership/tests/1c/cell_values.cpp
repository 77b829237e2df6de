// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: what a Cell holds after each of its functions.
#include <testkit/awkward.hpp>
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/cell.hpp>

#include <string>
#include <vector>

using namespace testkit;
using patina::Cell;

// A type whose default value is not 0, and whose move leaves the source unchanged.
struct Dial {
  int number = 5;
};

TEST_CASE("1c.18 take leaves a default value in the Cell, not a moved-from one", "[1c.18]") {
  const Cell<int> count(7);
  step("take the value of a Cell<int>: 0 stays behind");
  CHECK(count.take() == 7);
  CHECK(count.get() == 0);
  const Cell<Dial> dial(Dial{9});
  step("take a value whose default is 5");
  CHECK(dial.take().number == 9);
  CHECK(dial.get().number == 5);
}

TEST_CASE("1c.19 A Cell moves its values and never copies them, and may be swapped with itself",
          "[1c.19]") {
  const Cell<Tracked> left(Tracked("left", 1));
  const Cell<Tracked> right(Tracked("right", 2));
  step("set a value: the old one is destroyed");
  left.set(Tracked("new", 3));
  CHECK(lives().alive == 2);
  step_about("own.move-out", "swap two cells, and replace the value of one");
  left.swap(right);
  CHECK(right.replace(Tracked("newer", 4)).value() == 3);
  CHECK(lives().copies == 0);
  step_about("own.self-move", "swap a cell with itself");
  left.swap(left);
  CHECK(left.replace(Tracked("last", 5)).value() == 2);
  const Cell<std::vector<int>> list(std::vector<int>{1, 2});
  list.swap(list);
  CHECK(list.take() == std::vector<int>{1, 2});
  step_about("own.move-out", std::string("set, swap and replace") + kAwkward);
  const Cell<Awkward> first(Awkward("first", 1));
  const Cell<Awkward> second(Awkward("second", 2));
  first.set(Awkward("third", 3));
  first.swap(second);
  CHECK(first.replace(Awkward("fourth", 4)).value() == 2);
  CHECK(second.replace(Awkward("fifth", 5)).value() == 3);
  CHECK(first.replace(Awkward("sixth", 6)).value() == 4);
  CHECK(lives().copies == 0);
}
