// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: assignment, swap and emplace for every combination of value and error, including the cases in
// which a constructor throws.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/rule.hpp>

#include <patina/result.hpp>

#include <initializer_list>
#include <limits>
#include <string>
#include <utility>

using namespace testkit;
using patina::Result;
using patina::unexpect;
using patina::unexpected;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

// Returns a text such as "value 7" or "error 7".
template <class T, class E>
static std::string held_by(const Result<T, E>& result) {
  return result.has_value() ? "value " + std::to_string(result->value())
                            : "error " + std::to_string(result.error().value());
}

TEST_CASE("1e.30 If the half stays the same, assignment uses T's or E's own assignment",
          "[1e.30]") {
  using Both = Result<Tracked, Tracked>;
  for (const Both& source : {Both(std::in_place, "value", 7), Both(unexpect, "error", 7)}) {
    Both target = source;
    Both spare = source;
    const int destroyed_before = lives().destroyed;
    step("copy-assign " + held_by(source) + " over the same half: nothing is destroyed");
    target = source;
    REQUIRE(lives().destroyed - destroyed_before == 0);
    step("move-assign " + held_by(source) + " over the same half: nothing is destroyed");
    target = std::move(spare);
    REQUIRE(lives().destroyed - destroyed_before == 0);
    step("assign the Result to itself, by copy and by move");
    Both& itself = target;
    target = itself;
    target = std::move(itself);
    CHECK(held_by(target) == held_by(source));
  }
}

struct Refusal {};  // an exception need not be a std::exception

// A countdown: this many more calls of Risky's throwing constructors succeed. All later calls
// throw.
static int successes_left = 0;

// A value whose move and copy constructors may throw, unless the template arguments make them
// noexcept. Its assignments do not throw.
template <bool kMovesSafely, bool kCopiesSafely = false>
struct Risky : Tracked {
  using Tracked::Tracked;
  Risky(std::initializer_list<Risky>) : Tracked("a list, made by braces") {}
  Risky(const Risky& other) noexcept(kCopiesSafely)
      : Tracked(kCopiesSafely ? other : take_risk(other)) {}
  Risky(Risky&& other) noexcept(kMovesSafely)  // NOLINT(performance-noexcept-move-constructor)
      : Tracked(std::move(kMovesSafely ? other : take_risk(other))) {}
  Risky& operator=(const Risky&) = default;

  static auto& take_risk(auto& source) {
    if (successes_left == 0) throw Refusal();
    --successes_left;
    return source;
  }
};

// Assigns an error over a value, or a value over an error, repeatedly. In the first attempt, the
// first constructor call that may throw does throw. In the next attempt the second call throws, and
// so on, until the assignment succeeds.
template <class Either>
static void check_each_failure(bool over_value, bool moves, const std::string& kind) {
  for (int successes = 0; successes < 10; ++successes) {
    Either good(std::in_place, "value", 1);
    Either bad(unexpect, "error", 2);
    Either& target = over_value ? good : bad;
    Either& source = over_value ? bad : good;
    const std::string old_content = held_by(target);
    const std::string new_content = held_by(source);
    const int copies_before = lives().copies;
    step((moves ? "move-assign " : "copy-assign ") + new_content + " over " + old_content + "; " +
         kind + " may throw, and attempt " + std::to_string(successes + 1) + " does");
    successes_left = successes;
    try {
      moves ? target = std::move(source) : target = source;
    } catch (const Refusal&) {
      REQUIRE(lives().alive == 2);
      REQUIRE(held_by(target) == old_content);
      continue;
    }
    step_about("result.copy-or-move",
               "nothing was thrown: look at the new half (braces would make a list that holds 0)");
    REQUIRE(held_by(target) == new_content);
    if (moves) REQUIRE(lives().copies == copies_before);
    if (!moves) REQUIRE(held_by(source) == new_content);
    return;
  }
  check(false, "an assignment succeeds if no constructor throws");
}

TEST_CASE("1e.31 If assignment throws, a Result keeps its old half, whichever half can throw",
          "[1e.31]") {
  using RiskyError = Result<Risky<true>, Risky<false>>;
  using RiskyValue = Result<Risky<false>, Risky<true>>;
  using RiskyMove = Result<Risky<false, true>, Risky<true>>;
  for (const bool moves : {false, true}) {
    for (const bool over_value : {true, false}) {
      check_each_failure<RiskyError>(over_value, moves, "each copy and E's move");
      check_each_failure<RiskyValue>(over_value, moves, "each copy and T's move");
      check_each_failure<RiskyMove>(over_value, moves, "only E's copy and T's move");
    }
  }
}

// A value whose move is not noexcept, but never throws.
struct Cautious : Tracked {
  using Tracked::Tracked;
  Cautious(const Cautious&) = default;
  Cautious& operator=(const Cautious&) = default;
};

template <class Either>
static void check_swap_fails() {
  Either good(std::in_place, "value", 1);
  Either bad(unexpect, "error", 2);
  successes_left = 0;
  CHECK_THROWS_AS(good.swap(bad), Refusal);
  REQUIRE(held_by(good) + ", " + held_by(bad) == "value 1, error 2");
  CHECK_THROWS_AS(bad.swap(good), Refusal);
  REQUIRE(held_by(good) + ", " + held_by(bad) == "value 1, error 2");
  CHECK(lives().alive == 2);
}

TEST_CASE("1e.32 If a move throws in swap, both Results hold what they held", "[1e.32]") {
  step("swap a value whose move throws with an error, in both directions");
  check_swap_fails<Result<Risky<false>, Risky<true>>>();
  step("swap an error whose move throws with a value, in both directions");
  check_swap_fails<Result<Risky<true>, Risky<false>>>();
}

template <class Either>
static void check_exchanges(const std::string& kind) {
  Either left(unexpect, "left", 1);
  Either right(unexpect, "right", 2);
  step("swap two errors" + kind);
  left.swap(right);
  CHECK(held_by(left) + ", " + held_by(right) == "error 2, error 1");
  step("assign a value over an error" + kind);
  right = Either(std::in_place, "value", 3);
  CHECK(held_by(right) == "value 3");
  step("swap an error with a value, and back" + kind);
  left.swap(right);
  CHECK(held_by(left) + ", " + held_by(right) == "value 3, error 2");
  swap(left, right);
  step("swap each Result with itself" + kind);
  left.swap(left);
  right.swap(right);
  CHECK(held_by(left) + ", " + held_by(right) == "error 2, value 3");
  step("assign an error over a value" + kind);
  right = left;
  CHECK(held_by(right) == "error 2");
  CHECK(lives().alive == 2);
}

TEST_CASE("1e.33 swap and assignment work between all halves, also if one move is not noexcept",
          "[1e.33]") {
  check_exchanges<Result<Tracked, Tracked>>("");
  check_exchanges<Result<Cautious, Tracked>>(", where T's move is not noexcept");
  check_exchanges<Result<Tracked, Cautious>>(", where E's move is not noexcept");
}

// A value that records how many objects are alive when it is constructed, itself included.
struct Census : Tracked {
  Census() noexcept : Tracked("census") { set(lives().alive); }
};

TEST_CASE("1e.34 emplace destroys the half that was held, and returns the new value", "[1e.34]") {
  Result<Tracked, Tracked> result(unexpect, "error", 1);
  step("emplace a value over an error");
  const Tracked& first = result.emplace(Tracked("first", 2));
  REQUIRE(held_by(result) == "value 2");
  CHECK(&first == &*result);
  CHECK(lives().alive == 1);
  step("emplace a value over a value");
  result.emplace(Tracked("second", 3));
  CHECK(held_by(result) == "value 3");
  CHECK(lives().alive == 1);
  CHECK(lives().copies == 0);
  step("emplace into a Result<void, E> that holds an error");
  Result<void, Tracked> done(unexpect, "error", 4);
  done.emplace();
  CHECK(done.has_value());
  CHECK(lives().alive == 1);
  Result<Census, Tracked> counted(unexpect, "error", 5);
  const int alive_before = lives().alive;
  const int made_before = lives().made;
  step_about(
      "own.in-place",
      "emplace over an error, then over a value: the old half dies first, and one T is made");
  CHECK(counted.emplace().value() == alive_before);
  CHECK(counted.emplace().value() == alive_before);
  CHECK(lives().made - made_before == 2);
  step_about("own.in-place", std::string("emplace a value") + kDelicate);
  Result<Delicate, int> delicate(unexpect, 6);
  CHECK(delicate.emplace(Delicate(7)).state() == "7");
}

TEST_CASE("1e.35 == compares the contents of two values, and of two errors", "[1e.35]") {
  using Number = Result<int, int>;
  step("compare two values");
  CHECK((Number(7) == Number(7)));
  CHECK_FALSE((Number(7) == Number(8)));
  step("compare two equal errors");
  CHECK((Number(unexpect, 7) == Number(unexpect, 7)));
  step("compare an error on the left with a value of the same number");
  CHECK_FALSE((Number(unexpect, 7) == Number(7)));
  step("compare with a plain value and with an unexpected, which differ in content or in half");
  CHECK_FALSE((Number(7) == 8));
  CHECK_FALSE((Number(7) == unexpected(7)));
  CHECK_FALSE((Number(unexpect, 7) == unexpected(8)));
  step("compare Result<void, E>: two successes, a success and an error, two different errors");
  using Done = Result<void, int>;
  CHECK((Done() == Done()));
  CHECK_FALSE((Done() == Done(unexpect, 0)));
  CHECK_FALSE((Done(unexpect, 7) == Done(unexpect, 8)));
  using Real = Result<double, double>;
  constexpr double kNotANumber = std::numeric_limits<double>::quiet_NaN();
  step("compare a Result with itself whose value or error is NaN, which is not equal to itself");
  for (const Real& real : {Real(kNotANumber), Real(unexpect, kNotANumber)}) {
    const Real& itself = real;
    CHECK_FALSE((real == itself));
  }
  step("compare 0.0 with -0.0, which are equal although their bytes differ");
  CHECK((Real(0.0) == Real(-0.0)));
  CHECK((Real(unexpect, 0.0) == Real(unexpect, -0.0)));
}

// NOLINTEND(bugprone-use-after-move)
