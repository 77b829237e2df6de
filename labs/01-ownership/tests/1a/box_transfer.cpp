// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1a: every way in which a value enters a Box or leaves it.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/heap_growth.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>

#include <patina/box.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

using namespace testkit;
using patina::Box;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

TEST_CASE("1a.19 from_raw and from_unique refuse null, and blame the caller's line", "[1a.19]") {
  step("call from_raw with a null pointer");
  CHECK(blame_of([] { Box<long>::from_raw(nullptr); }) == this_line());
  step("call from_unique with an empty std::unique_ptr");
  CHECK(blame_of([] { Box<long>::from_unique(nullptr); }) == this_line());
}

struct Horn {
  int pitch = 440;
  virtual ~Horn() = default;
};
struct Vehicle {
  int wheels = 3;
  virtual ~Vehicle() = default;
};
struct Rickshaw : Horn, Vehicle {};  // the Vehicle base is at a nonzero offset in the object

TEST_CASE("1a.20 Each use of a moved-from Box asserts, and blames the line of the move",
          "[1a.20]") {
  auto box = Box<Rickshaw>::make();
  auto owner = std::move(box);
  const std::string line_of_move = this_line(-1);
  step("use -> on the Box that was moved from");
  CHECK(blame_of([&] { box->wheels = 4; }) == line_of_move);
  step("use the const operators, * and ->");
  CHECK(blame_of([&] { static_cast<void>(*std::as_const(box)); }) == line_of_move);
  CHECK(blame_of([&] { std::as_const(box).operator->(); }) == line_of_move);
  step("use -> and the const operators: each assertion has the word \"moved\"");
  CHECK(death_of([&] { box.operator->(); }).says("moved"));
  CHECK(death_of([&] { static_cast<void>(*std::as_const(box)); }).says("moved"));
  CHECK(death_of([&] { std::as_const(box).operator->(); }).says("moved"));
  step("move it again: into a new Box, into a Box of its base, and by assignment");
  CHECK(blame_of([&] { const Box<Rickshaw> next(std::move(box)); }) == line_of_move);
  CHECK(blame_of([&] { const Box<Vehicle> base(std::move(box)); }) == line_of_move);
  CHECK(blame_of([&] { owner = std::move(box); }) == line_of_move);
  step("call into_raw, leak and into_unique on it");
  CHECK(blame_of([&] { static_cast<void>(std::move(box).into_raw()); }) == line_of_move);
  CHECK(blame_of([&] { std::move(box).leak(); }) == line_of_move);
  CHECK(blame_of([&] { std::move(box).into_unique(); }) == line_of_move);
  step("assign it to another moved-from Box, which is no self-assignment");
  const auto last_owner = std::move(owner);
  CHECK(blame_of([&] { owner = std::move(box); }) == line_of_move);
}

TEST_CASE("1a.21 A Box that gave its value up is gone, and its use blames the line that did it",
          "[1a.21]") {
  step("give the value up with into_raw, then use the Box");
  auto box = Box<int>::make(1);
  int* const raw = std::move(box).into_raw();
  REQUIRE(blame_of([&] { *box = 0; }) == this_line(-1));
  const std::unique_ptr<int> first(raw);
  step("assign a new value, give it up with into_unique, then use the Box");
  box = Box<int>::make(2);
  const std::unique_ptr<int> second = std::move(box).into_unique();
  CHECK(blame_of([&] { *box = 0; }) == this_line(-1));
  step("assign a new value, give it up with leak, then use the Box");
  box = Box<int>::make(3);
  int& leaked = std::move(box).leak();
  REQUIRE(blame_of([&] { *box = 0; }) == this_line(-1));
  const std::unique_ptr<int> third(&leaked);
  step("read the three values, which still live");
  CHECK(100 * *first + 10 * *second + *third == 123);
}

TEST_CASE("1a.22 A move into a Box of a base hands over the same object, and the old Box is gone",
          "[1a.22]") {
  auto derived = Box<Rickshaw>::make();
  const Vehicle* const address = &*derived;
  step("move a Box<Rickshaw> into a Box of its second base, which has another address");
  const Box<Vehicle> base(std::move(derived));
  const std::string line_of_move = this_line(-1);
  REQUIRE(base->wheels == 3);
  CHECK(&*base == address);
  step_about("own.no-use-after-move", "use the Box<Rickshaw>: it must blame the line of the move");
  CHECK(blame_of([&] { derived->wheels = 4; }) == line_of_move);
}

TEST_CASE("1a.23 Assignment is no swap: the old value dies at once, and the source is gone",
          "[1a.23]") {
  auto target = Box<Tracked>::make("old", 1);
  auto source = Box<Tracked>::make("new", 2);
  const Tracked* const address = &*source;
  step("move-assign a named Box, which lives on after the assignment");
  target = std::move(source);
  CHECK(lives().destroyed == 1);
  CHECK(&*target == address);
  step_about("own.no-use-after-move", "use the source of the assignment");
  CHECK(ending_of([&] { source->set(3); }) == kAssertion);
}

struct Wagon : Reentrant {
  using Reentrant::Reentrant;
  std::optional<Box<Wagon>> next{};
};

TEST_CASE("1a.24 Assignment puts the new value in place before it destroys the old one",
          "[1a.24]") {
  int number_seen = 0;
  Callbacks of_first;
  Callbacks of_others;
  auto head = Box<Wagon>::make("wagon 1", 1, std::ref(of_first));
  of_first.on_drop = [&] { number_seen = head->value(); };
  step("assign wagon 2 over wagon 1, whose destructor reads the Box: it must find wagon 2");
  head = Box<Wagon>::make("wagon 2", 2, std::ref(of_others));
  REQUIRE(number_seen == 2);
  step("pop the head of a list, head = std::move(*head->next): the old value owns the source");
  head->next = Box<Wagon>::make("wagon 3", 3, std::ref(of_others));
  head = std::move(*head->next);
  CHECK(head->value() == 3);
}

TEST_CASE("1a.25 make forwards its arguments: it copies an lvalue and moves an rvalue", "[1a.25]") {
  Tracked argument("argument", 7);
  step("make a Box from an lvalue, which keeps its value");
  const auto copied = Box<Tracked>::make(argument);
  CHECK(argument.value() == 7);
  step("make a Box from an rvalue: one move, and no second copy");
  const auto moved = Box<Tracked>::make(std::move(argument));
  CHECK(lives().copies == 1);
  CHECK(lives().moves == 1);
}

struct Dud {
  Dud() { throw std::runtime_error("the constructor failed"); }
};

TEST_CASE("1a.26 A Box frees the memory of its value, also if the constructor throws", "[1a.26]") {
  step("make a Box, and destroy it");
  CHECK(bytes_leaked_by([] { const auto box = Box<int>::make(7); }) == 0);
  step("assign over a Box");
  auto box = Box<int>::make(7);
  CHECK(bytes_leaked_by([&] { box = Box<int>::make(8); }) == 0);
  step("make a Box of a type whose constructor throws");
  const auto fail = [] { CHECK_THROWS_AS(Box<Dud>::make(), std::runtime_error); };
  CHECK(bytes_leaked_by(fail) == 0);
}

// NOLINTEND(bugprone-use-after-move)
