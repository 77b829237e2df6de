// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: assignment, swap and emplace between all pairs of halves, also when a constructor throws.
#include <testkit/catch.hpp>

#include <patina/result.hpp>

#include <stdexcept>
#include <string>
#include <utility>

using namespace testkit;
using patina::Result;
using patina::unexpect;
using patina::unexpected;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

// "value 7" or "error 7".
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

// Its copy throws. So does its move, unless kMovesSafely. Its assignments do not throw.
template <bool kMovesSafely>
struct Risky : Tracked {
  using Tracked::Tracked;
  Risky(const Risky& other) : Tracked(other) { throw std::runtime_error("the copy failed"); }
  Risky(Risky&&) noexcept
    requires kMovesSafely
  = default;
  Risky& operator=(const Risky&) = default;
};

// Assigns `source` over `target` and expects an exception, after which nothing has changed.
template <class Target, class Source>
static void check_assignment_fails(Target& target, Source&& source) {
  const std::string before = held_by(target);
  const int alive_before = lives().alive;
  CHECK_THROWS_AS(target = std::forward<Source>(source), std::runtime_error);
  REQUIRE(held_by(target) == before);
  CHECK(lives().alive == alive_before);
}

TEST_CASE("1e.31 If assignment throws, a Result keeps its old half, whichever half can throw",
          "[1e.31]") {
  step("copy-assign an error whose copy throws, but whose move is noexcept, over a value");
  Result<Tracked, Risky<true>> value(std::in_place, "value", 1);
  const Result<Tracked, Risky<true>> error(unexpect, "error", 2);
  check_assignment_fails(value, error);
  step("copy-assign, then move-assign, an error whose copy and move throw over a value");
  Result<Tracked, Risky<false>> safe_value(std::in_place, "value", 3);
  Result<Tracked, Risky<false>> risky_error(unexpect, "error", 4);
  check_assignment_fails(safe_value, std::as_const(risky_error));
  check_assignment_fails(safe_value, std::move(risky_error));
  step("copy-assign, then move-assign, a value whose copy and move throw over an error");
  Result<Risky<false>, Tracked> safe_error(unexpect, "error", 5);
  Result<Risky<false>, Tracked> risky_value(std::in_place, "value", 6);
  check_assignment_fails(safe_error, std::as_const(risky_value));
  check_assignment_fails(safe_error, std::move(risky_value));
}

// Its move may throw, as far as the compiler knows, but never does.
struct Cautious : Tracked {
  using Tracked::Tracked;
  Cautious(const Cautious&) = default;
  Cautious& operator=(const Cautious&) = default;
};

template <class Either>
static void check_swap_fails() {
  Either good(std::in_place, "value", 1);
  Either bad(unexpect, "error", 2);
  CHECK_THROWS_AS(good.swap(bad), std::runtime_error);
  REQUIRE(held_by(good) + ", " + held_by(bad) == "value 1, error 2");
  CHECK_THROWS_AS(bad.swap(good), std::runtime_error);
  REQUIRE(held_by(good) + ", " + held_by(bad) == "value 1, error 2");
  CHECK(lives().alive == 2);
}

TEST_CASE("1e.32 If a move throws in swap, both Results hold what they held", "[1e.32]") {
  step("swap a value whose move throws with an error, in both directions");
  check_swap_fails<Result<Risky<false>, Tracked>>();
  step("swap an error whose move throws with a value, in both directions");
  check_swap_fails<Result<Tracked, Risky<false>>>();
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
}

// NOLINTEND(bugprone-use-after-move)
