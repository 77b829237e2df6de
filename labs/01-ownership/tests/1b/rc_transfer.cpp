// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1b: every way to create an Rc, and to transfer its value to another Rc.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>

#include <patina/rc.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Rc;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

TEST_CASE("1b.21 make forwards its arguments to the constructor that parentheses call", "[1b.21]") {
  Tracked argument("argument", 7);
  step("make an Rc from an lvalue, which keeps its value");
  const auto copied = Rc<Tracked>::make(argument);
  CHECK(argument.value() == 7);
  step("make an Rc from an rvalue: one move, and no second copy");
  const auto moved = Rc<Tracked>::make(std::move(argument));
  CHECK(lives().copies == 1);
  CHECK(lives().moves == 1);
  step("make a vector from 2 and 5: it must hold two fives");
  CHECK(*Rc<std::vector<int>>::make(2, 5) == std::vector<int>{5, 5});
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

TEST_CASE("1b.22 Each use of a moved-from Rc asserts, and blames the line of the move", "[1b.22]") {
  auto rc = Rc<int>::make(7);
  auto owner = std::move(rc);
  const std::string line_of_move = this_line(-1);
  step("use * on the Rc that was moved from");
  CHECK(blame_of([&] { static_cast<void>(*rc); }) == line_of_move);
  step("copy it, into an Rc<int> and into an Rc<const int>");
  CHECK(blame_of([&] { static_cast<void>(rc.clone()); }) == line_of_move);
  CHECK(blame_of([&] { const Rc<const int> copy(rc); }) == line_of_move);
  step("move it again: into an Rc<int>, into an Rc<const int>, and by assignment");
  CHECK(blame_of([&] { const Rc<int> next(std::move(rc)); }) == line_of_move);
  CHECK(blame_of([&] { const Rc<const int> next(std::move(rc)); }) == line_of_move);
  CHECK(blame_of([&] { owner = std::move(rc); }) == line_of_move);
  step("call get_mut, make_mut, try_unwrap and downgrade on it");
  CHECK(blame_of([&] { static_cast<void>(rc.get_mut()); }) == line_of_move);
  CHECK(blame_of([&] { rc.make_mut(); }) == line_of_move);
  CHECK(blame_of([&] { static_cast<void>(std::move(rc).try_unwrap()); }) == line_of_move);
  CHECK(blame_of([&] { static_cast<void>(rc.downgrade()); }) == line_of_move);
  step("pass it to strong_count, to weak_count, and to ptr_eq on either side");
  CHECK(blame_of([&] { strong_count(rc); }) == line_of_move);
  CHECK(blame_of([&] { weak_count(rc); }) == line_of_move);
  CHECK(blame_of([&] { ptr_eq(rc, owner); }) == line_of_move);
  CHECK(blame_of([&] { ptr_eq(owner, rc); }) == line_of_move);
  step("assign it to another moved-from Rc, which is no self-assignment");
  const auto last_owner = std::move(owner);
  CHECK(blame_of([&] { owner = std::move(rc); }) == line_of_move);
}

TEST_CASE("1b.23 An Rc of a base shares the count: a copy adds an owner, and a move adds none",
          "[1b.23]") {
  auto derived = Rc<Rickshaw>::make();
  step("copy an Rc<Rickshaw> into an Rc of its second base, which has another address");
  const Rc<Vehicle> copied = derived;
  CHECK(copied->wheels == 3);
  REQUIRE(strong_count(derived) == 2);
  step("move it into an Rc of that base");
  const Rc<Vehicle> moved(std::move(derived));
  CHECK(moved->wheels == 3);
  CHECK(strong_count(moved) == 2);
}

TEST_CASE("1b.24 An Rc is gone after a conversion, a move assignment or try_unwrap took its value",
          "[1b.24]") {
  step("move an Rc<int> into an Rc<const int>, then use it: it must blame the line of the move");
  auto rc = Rc<int>::make(1);
  const Rc<const int> reader(std::move(rc));
  CHECK(blame_of([&] { static_cast<void>(*rc); }) == this_line(-1));
  step("assign a new value, unwrap it, then use the Rc: it must blame the line of try_unwrap");
  rc = Rc<int>::make(2);
  const std::optional<int> unwrapped = std::move(rc).try_unwrap();
  CHECK(blame_of([&] { static_cast<void>(*rc); }) == this_line(-1));
  CHECK(unwrapped == 2);
  step("assign a new value, move-assign it to another Rc, then use the Rc");
  rc = Rc<int>::make(3);
  auto target = Rc<int>::make(4);
  target = std::move(rc);
  CHECK(ending_of([&] { static_cast<void>(*rc); }) == kAssertion);
}

TEST_CASE("1b.25 Move assignment takes one owner from the old value at once, and adds none",
          "[1b.25]") {
  auto target = Rc<Tracked>::make("old", 1);
  const auto old_owner = target.clone();
  auto source = Rc<Tracked>::make("new", 2);
  step("move-assign a named Rc of another value, which lives on after the assignment");
  target = std::move(source);
  CHECK(target->value() == 2);
  CHECK(strong_count(target) == 1);
  CHECK(strong_count(old_owner) == 1);
  step("move-assign another owner of the same value: two owners become one");
  auto twin = target.clone();
  target = std::move(twin);
  CHECK(strong_count(target) == 1);
  step_about("own.self-move", "copy-assign the only owner to itself");
  const auto& itself = target;
  target = itself;
  CHECK(lives().destroyed == 0);
  CHECK(strong_count(target) == 1);
}

struct Wagon : Reentrant {
  using Reentrant::Reentrant;
  mutable std::optional<Rc<Wagon>> next{};
};

TEST_CASE("1b.26 Assignment puts the new value in place before the old one loses its owner",
          "[1b.26]") {
  int number_seen = 0;
  Callbacks of_first;
  Callbacks of_others;
  auto head = Rc<Wagon>::make("wagon 1", 1, std::ref(of_first));
  of_first.on_drop = [&] { number_seen = head->value(); };
  step("assign wagon 2 over wagon 1, whose destructor reads the Rc: it must find wagon 2");
  head = Rc<Wagon>::make("wagon 2", 2, std::ref(of_others));
  REQUIRE(number_seen == 2);
  step("pop the head of a list, head = std::move(*head->next): the old value owns the source");
  head->next = Rc<Wagon>::make("wagon 3", 3, std::ref(of_others));
  head = std::move(*head->next);
  CHECK(head->value() == 3);
}

// Creates `count` objects with `make`, and never destroys them. Call this only in the child process
// of a death test, where a leak does no harm.
template <class Make>
static void leak_many(int count, const Make& make) {
  for (int i = 0; i < count; ++i) new auto(make());
}

TEST_CASE("1b.27 An 8-bit count holds 255 owners, and the 256th asserts, however it is made",
          "[1b.27]") {
  using SmallRc = Rc<int, std::uint8_t>;
  using SmallReader = Rc<const int, std::uint8_t>;
  const auto rc = SmallRc::make(7);
  {
    step("hold 255 owners, which still fit");
    const std::vector<SmallRc> clones(254, rc);
    CHECK(strong_count(rc) == 255);
    step("make the 256th owner by a clone, and by a conversion to an Rc<const int>");
    CHECK(ending_of([&] { new SmallRc(rc); }) == kAssertion);
    CHECK(ending_of([&] { new SmallReader(rc); }) == kAssertion);
  }
  step("make the 256th owner by upgrading a Weak 255 times");
  const auto weak = rc.downgrade();
  CHECK(ending_of([&] { leak_many(255, [&] { return weak.upgrade(); }); }) == kAssertion);
}

TEST_CASE("1b.28 The count of Weaks never wraps: a Weak that can't be counted asserts", "[1b.28]") {
  const auto rc = Rc<int, std::uint8_t>::make(7);
  const auto weak = rc.downgrade();
  {
    step("hold 201 Weaks, which fit an 8-bit count");
    const std::vector copies(200, weak);
    CHECK(weak_count(rc) == 201);
  }
  step("make 256 Weaks by downgrade");
  CHECK(ending_of([&] { leak_many(255, [&] { return rc.downgrade(); }); }) == kAssertion);
  step("make 256 Weaks by copying one");
  const auto copy = [&] { return patina::Weak<int, std::uint8_t>(weak); };
  CHECK(ending_of([&] { leak_many(255, copy); }) == kAssertion);
}

// NOLINTEND(bugprone-use-after-move)
