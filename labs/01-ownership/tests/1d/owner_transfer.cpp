// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: every way in which an Owner gets, transfers or destroys its value.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/heap_growth.hpp>
#include <testkit/rule.hpp>

#include <patina/owner.hpp>

#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Borrow;
using patina::Owner;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

TEST_CASE("1d.19 Owner::make forwards its arguments to the constructor that parentheses call",
          "[1d.19]") {
  Tracked argument("argument", 7);
  step("make an Owner from an lvalue, which keeps its value");
  const auto copied = Owner<Tracked>::make(argument);
  CHECK(argument.value() == 7);
  step("make an Owner from an rvalue: one move, and no second copy");
  const auto moved = Owner<Tracked>::make(std::move(argument));
  CHECK(lives().copies == 1);
  CHECK(lives().moves == 1);
  step("make a vector from 2 and 5: it must hold two fives");
  CHECK(*Owner<std::vector<int>>::make(2, 5) == std::vector<int>{5, 5});
  step(std::string("make eight Owners") + kDelicate);
  struct Made {  // needs no move of an Owner, which is a later step of the page
    Owner<Delicate> owner = Owner<Delicate>::make(Delicate(7));
  };
  const Made eight[8]{};
  for (const Made& made : eight) REQUIRE((*made.owner).state() == "7");
}

static void check_owner_is_gone(Owner<int>& owner, const std::string& name) {
  const Owner<int>& constant = owner;
  step("use * and -> on " + name);
  CHECK(ending_of([&] { static_cast<void>(*owner); }) == kAssertion);
  CHECK(ending_of([&] { owner.operator->(); }) == kAssertion);
  step("use the const operators, * and ->, on " + name);
  CHECK(ending_of([&] { static_cast<void>(*constant); }) == kAssertion);
  CHECK(ending_of([&] { constant.operator->(); }) == kAssertion);
  step("call borrow, and the const borrow, on " + name);
  CHECK(ending_of([&] { static_cast<void>(owner.borrow()); }) == kAssertion);
  CHECK(ending_of([&] { static_cast<void>(constant.borrow()); }) == kAssertion);
}

TEST_CASE("1d.20 Each use of an Owner asserts after it was moved from or reset", "[1d.20]") {
  auto first = Owner<int>::make(7);
  auto second = std::move(first);
  check_owner_is_gone(first, "a moved-from Owner");
  const auto borrow = second.borrow();
  second.reset();
  check_owner_is_gone(second, "an Owner that was reset");
}

TEST_CASE("1d.21 reset destroys the value at once, and does nothing if there is none", "[1d.21]") {
  auto first = Owner<Tracked>::make("a", 7);
  const auto borrow = first.borrow();
  auto second = std::move(first);
  step("reset the moved-from Owner: the value lives on");
  first.reset();
  CHECK(borrow.is_alive());
  CHECK(lives().alive == 1);
  step("reset the real Owner while a Borrow exists");
  second.reset();
  const std::string line_of_reset = this_line(-1);
  CHECK(lives().alive == 0);
  step("reset it again: the Borrow still blames the first reset");
  second.reset();
  CHECK(blame_of([&] { borrow->set(8); }) == line_of_reset);
  auto one = Owner<int>::make(1);
  auto two = Owner<int>::make(2);
  const auto of_one = one.borrow();
  step_about("own.referent-outlived",
             "reset two Owners: a Borrow blames the reset of its own value");
  one.reset();
  const std::string line_of_one = this_line(-1);
  two.reset();
  CHECK(blame_of([&] { *of_one = 0; }) == line_of_one);
}

TEST_CASE("1d.22 Assignment to an Owner destroys its old value, and the new one keeps its Borrows",
          "[1d.22]") {
  auto target = Owner<Tracked>::make("old", 1);
  auto source = Owner<Tracked>::make("new", 2);
  const auto of_old = target.borrow();
  const auto of_new = source.borrow();
  step("move-assign one Owner over another");
  target = std::move(source);
  CHECK(lives().alive == 1);
  CHECK_FALSE(of_old.is_alive());
  CHECK(&*of_new == &*target);
  step_about("own.self-move", "swap the Owner with itself: it keeps its value");
  std::swap(target, target);
  CHECK(of_new.is_alive());
  CHECK(target->value() == 2);
}

// Calls a function from its destructor.
struct Farewell {
  int number = 0;
  std::function<void()> on_destruction{};

  explicit Farewell(int own_number) : number(own_number) {}
  ~Farewell() {
    if (on_destruction) on_destruction();
  }
};

TEST_CASE("1d.23 Assignment to an Owner puts the new value in place before it destroys the old one",
          "[1d.23]") {
  int number_seen = 0;
  auto owner = Owner<Farewell>::make(1);
  owner->on_destruction = [&] { number_seen = owner->number; };
  step("assign value 2 over value 1, whose destructor reads the Owner: it must find value 2");
  owner = Owner<Farewell>::make(2);
  CHECK(number_seen == 2);
}

TEST_CASE("1d.24 A value is dead for its Borrows as soon as its destructor begins", "[1d.24]") {
  std::string answers;
  // The value holds the only Borrow of itself. Its destructor calls is_alive() on that Borrow, and
  // then destroys the Borrow.
  const auto make = [&] {
    auto owner = Owner<Farewell>::make(1);
    owner->on_destruction = [&answers, self = owner.borrow()] {
      answers = self.is_alive() ? "alive" : "dead";
    };
    return owner;
  };
  step("destroy the Owner: the value's destructor asks a Borrow of itself");
  static_cast<void>(make());
  CHECK(std::exchange(answers, "") == "dead");
  step("do the same by reset");
  auto owner = make();
  owner.reset();
  CHECK(std::exchange(answers, "") == "dead");
  step("do the same by assignment");
  owner = make();
  owner = Owner<Farewell>::make(2);
  CHECK(answers == "dead");
}

struct Dud {
  Dud() { throw std::runtime_error("the constructor failed"); }
};

TEST_CASE("1d.25 No memory stays allocated after an Owner and its Borrows are gone", "[1d.25]") {
  step("destroy an Owner that has no Borrow, and reset one");
  CHECK(bytes_leaked_by([] { const auto owner = Owner<int>::make(7); }) == 0);
  CHECK(bytes_leaked_by([] { Owner<int>::make(7).reset(); }) == 0);
  step("destroy the Owner first, and then its Borrow");
  CHECK(bytes_leaked_by([] { const auto borrow = Owner<int>::make(7).borrow(); }) == 0);
  step("assign over the last Borrow of a dead value");
  auto kept = Owner<int>::make(7).borrow();
  CHECK(bytes_leaked_by([&] { kept = Owner<int>::make(7).borrow(); }) == 0);
  step("make an Owner of a type whose constructor throws");
  const auto fail = [] { CHECK_THROWS_AS(Owner<Dud>::make(), std::runtime_error); };
  CHECK(bytes_leaked_by(fail) == 0);
}

// NOLINTEND(bugprone-use-after-move)
