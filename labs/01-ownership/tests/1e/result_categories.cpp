// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: calls every function of a Result on an lvalue, which must keep its content, and on an rvalue.
#include <testkit/awkward.hpp>
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/result.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Result;
using patina::unexpect;
using patina::unexpected;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

using Outcome = Result<Tracked, Tracked>;

static Outcome with_value(int number) { return Outcome(std::in_place, "value", number); }
static Outcome with_error(int number) { return Outcome(unexpect, "error", number); }

// Returns a text such as "value 7", "error 7", "moved-from value" or "moved-from error".
static std::string content_of(const Outcome& result) {
  const std::string half = result.has_value() ? "value" : "error";
  const int number = result.has_value() ? result->value() : result.error().value();
  return number == -1 ? "moved-from " + half : half + " " + std::to_string(number);
}

TEST_CASE("1e.22 Either half is made in place, from forwarded arguments and with parentheses",
          "[1e.22]") {
  Tracked argument("argument", 7);
  step("make a value and an error from an lvalue, which keeps its content");
  const Outcome value(std::in_place, argument);
  const Outcome error(unexpect, argument);
  CHECK(argument.value() == 7);
  step("make a value and an error from rvalues: one move each, and no more copies");
  const Outcome moved_value(std::in_place, Tracked("a"));
  const Outcome moved_error(unexpect, Tracked("b"));
  CHECK(lives().copies == 2);
  CHECK(lives().moves == 2);
  step("make a vector from 2 and 5, as the value and as the error: it must hold two fives");
  using Lists = Result<std::vector<int>, std::vector<int>>;
  CHECK(*Lists(std::in_place, 2, 5) == std::vector<int>{5, 5});
  CHECK(Lists(unexpect, 2, 5).error() == std::vector<int>{5, 5});
}

TEST_CASE("1e.23 value() and error() assert on a const Result and on an rvalue too", "[1e.23]") {
  using Number = Result<int, int>;
  const Number good = 7;
  const Number bad = unexpected(8);
  step("call value() on a const Result and on an rvalue that hold an error");
  CHECK(blame_of([&] { static_cast<void>(bad.value()); }) == this_line());
  CHECK(blame_of([&] { static_cast<void>(Number(bad).value()); }) == this_line());
  step("call error() on a const Result and on an rvalue that hold a value");
  CHECK(blame_of([&] { static_cast<void>(good.error()); }) == this_line());
  CHECK(blame_of([&] { static_cast<void>(Number(good).error()); }) == this_line());
  step("call value() on a Result<void, E> that holds an error: an lvalue, const, and an rvalue");
  Result<void, int> failed = unexpected(9);
  CHECK(blame_of([&] { failed.value(); }) == this_line());
  CHECK(blame_of([&] { std::as_const(failed).value(); }) == this_line());
  CHECK(blame_of([&] { std::move(failed).value(); }) == this_line());
}

TEST_CASE("1e.24 A copy or a move of a Result holds the same half, and so does the source",
          "[1e.24]") {
  for (Outcome source : {with_value(7), with_error(7)}) {
    const std::string half = source.has_value() ? "value" : "error";
    step("copy a Result that holds the " + half + " 7");
    const Outcome copy = source;
    CHECK(content_of(copy) == half + " 7");
    step("move it: its " + half + " is moved, not copied");
    const Outcome moved = std::move(source);
    CHECK(content_of(moved) == half + " 7");
    CHECK(content_of(source) == "moved-from " + half);
  }
  using Both = Result<Awkward, Awkward>;
  step(std::string("move a value and an error, and take them by value_or and error_or") + kAwkward);
  const int copies_before = lives().copies;
  Both good(std::in_place, "value", 1);
  Both bad(unexpect, "error", 2);
  CHECK(Both(std::move(good)).value_or(Awkward("substitute")).value() == 1);
  CHECK(Both(std::move(bad)).error_or(Awkward("substitute")).value() == 2);
  CHECK(lives().copies == copies_before);
  step(std::string("copy a value and an error, and use substitutes") + kAwkward);
  const Both value(std::in_place, "value", 3);
  const Both error(unexpect, "error", 4);
  CHECK(Both(value)->value() == 3);
  CHECK(Both(error).error().value() == 4);
  CHECK(error.value_or(Awkward("substitute", 5)).value() == 5);
  CHECK(value.error_or(Awkward("substitute", 6)).value() == 6);
  CHECK(Both(error).value_or(Awkward("substitute", 7)).value() == 7);
  CHECK(Both(value).error_or(Awkward("substitute", 8)).value() == 8);
}

TEST_CASE("1e.25 Assignment copies from an lvalue and moves from an rvalue, between any two halves",
          "[1e.25]") {
  for (const Outcome& old_content : {with_value(1), with_error(1)}) {
    for (Outcome source : {with_value(2), with_error(2)}) {
      const std::string half = source.has_value() ? "value" : "error";
      step("copy-assign " + half + " 2 over " + content_of(old_content));
      Outcome target = old_content;
      target = source;
      CHECK(content_of(target) == half + " 2");
      step("move-assign " + half + " 2 over " + content_of(old_content));
      Outcome other_target = old_content;
      other_target = std::move(source);
      CHECK(content_of(other_target) == half + " 2");
      CHECK(content_of(source) == "moved-from " + half);
    }
  }
}

TEST_CASE("1e.26 value_or and error_or move out of an rvalue, and leave an lvalue as it is",
          "[1e.26]") {
  step("call value_or and error_or on rvalues, with rvalue substitutes: nothing is copied");
  CHECK(with_value(1).value_or(Tracked("substitute", 9)).value() == 1);
  CHECK(with_error(2).value_or(Tracked("substitute", 9)).value() == 9);
  CHECK(with_value(1).error_or(Tracked("substitute", 9)).value() == 9);
  CHECK(with_error(2).error_or(Tracked("substitute", 9)).value() == 2);
  CHECK(lives().copies == 0);
  Outcome good = with_value(1);
  Outcome bad = with_error(2);
  step("call them on lvalues, with rvalue substitutes that are needed: nothing is copied");
  CHECK(bad.value_or(Tracked("substitute", 9)).value() == 9);
  CHECK(good.error_or(Tracked("substitute", 9)).value() == 9);
  CHECK(lives().copies == 0);
  step("pass an lvalue as the substitute, to lvalues and to rvalues: it keeps its content");
  Tracked substitute("substitute", 9);
  static_cast<void>(bad.value_or(substitute));
  static_cast<void>(good.error_or(substitute));
  static_cast<void>(with_error(2).value_or(substitute));
  static_cast<void>(with_value(1).error_or(substitute));
  CHECK(substitute.value() == 9);
  step("ask the lvalues for the half that they hold: they keep it");
  CHECK(good.value_or(substitute).value() == 1);
  CHECK(bad.error_or(substitute).value() == 2);
  CHECK(content_of(good) == "value 1");
  CHECK(content_of(bad) == "error 2");
  step(
      "pass an rvalue substitute that is not needed, to lvalues and rvalues: it is not moved from");
  static_cast<void>(good.value_or(std::move(substitute)));
  static_cast<void>(bad.error_or(std::move(substitute)));
  static_cast<void>(with_value(1).value_or(std::move(substitute)));
  static_cast<void>(with_error(2).error_or(std::move(substitute)));
  CHECK(substitute.value() == 9);
}

// These functions take their argument by value, so they copy an lvalue and move from an rvalue.
static Tracked same_half(Tracked half) { return half; }
static Outcome as_value(Tracked half) { return Outcome(std::in_place, std::move(half)); }
static Outcome as_error(Tracked half) { return Outcome(unexpect, std::move(half)); }

TEST_CASE("1e.27 A chain on an lvalue that is not const copies the content, and never moves it out",
          "[1e.27]") {
  for (Outcome source : {with_value(7), with_error(7)}) {
    const std::string content = content_of(source);
    step("call and_then on an lvalue that holds " + content);
    CHECK(content_of(source.and_then(as_value)) == content);
    REQUIRE(content_of(source) == content);
    step("call transform on an lvalue that holds " + content);
    CHECK(content_of(source.transform(same_half)) == content);
    REQUIRE(content_of(source) == content);
    step("call transform with a function that returns void, on an lvalue that holds " + content);
    static_cast<void>(source.transform([](Tracked) {}));
    REQUIRE(content_of(source) == content);
    step("call or_else on an lvalue that holds " + content);
    CHECK(content_of(source.or_else(as_error)) == content);
    REQUIRE(content_of(source) == content);
    step("call transform_error on an lvalue that holds " + content);
    CHECK(content_of(source.transform_error(same_half)) == content);
    REQUIRE(content_of(source) == content);
  }
}

TEST_CASE("1e.28 Each chain on an rvalue moves either half, into its function or past it",
          "[1e.28]") {
  for (const auto make : {with_value, with_error}) {
    const std::string content = content_of(make(7));
    step("call and_then on an rvalue that holds " + content);
    CHECK(content_of(make(7).and_then(as_value)) == content);
    REQUIRE(lives().copies == 0);
    step("call transform on an rvalue that holds " + content);
    CHECK(content_of(make(7).transform(same_half)) == content);
    REQUIRE(lives().copies == 0);
    step("call transform with a function that returns void, on an rvalue that holds " + content);
    static_cast<void>(make(7).transform([](Tracked) {}));
    REQUIRE(lives().copies == 0);
    step("call or_else on an rvalue that holds " + content);
    CHECK(content_of(make(7).or_else(as_error)) == content);
    REQUIRE(lives().copies == 0);
    step("call transform_error on an rvalue that holds " + content);
    CHECK(content_of(make(7).transform_error(same_half)) == content);
    REQUIRE(lives().copies == 0);
  }
  step(std::string("call and_then on an rvalue that holds an error") + kAwkward);
  using Failed = Result<int, Awkward>;
  const auto pass = [](int number) { return Failed(number); };
  CHECK(Failed(unexpect, "error", 7).and_then(pass).error().value() == 7);
  CHECK(lives().copies == 0);
}

TEST_CASE("1e.29 A chain calls its function exactly once, also where a value is void", "[1e.29]") {
  using Done = Result<void, int>;
  int calls = 0;
  const auto count = [&](auto...) { ++calls; };
  step("transform a value with a function that returns void");
  CHECK(Result<int, int>(7).transform(count).has_value());
  CHECK(std::exchange(calls, 0) == 1);
  step("transform a Result<void, E> with it: first a success, then an error");
  CHECK(Done().transform(count).has_value());
  CHECK(Done(unexpected(8)).transform(count).error() == 8);
  CHECK(std::exchange(calls, 0) == 1);
  step("call and_then and transform with functions that return a value");
  CHECK(Done().and_then([&]() -> Result<int, int> { return ++calls; }).value() == 1);
  CHECK(Done().transform([&] { return ++calls; }).value() == 2);
  CHECK(std::exchange(calls, 0) == 2);
  step("call or_else and transform_error on a Result<void, E>: first a success, then an error");
  const auto fail_again = [&](int) -> Done { return unexpected(++calls); };
  const auto renumber = [&](int) { return ++calls; };
  CHECK(Done().or_else(fail_again).transform_error(renumber).has_value());
  CHECK(Done(unexpected(8)).or_else(fail_again).transform_error(renumber).error() == 2);
  CHECK(calls == 2);
  step("call and_then twice with a function object that counts: the object itself is called");
  auto next = [number = 0]() mutable -> Result<int, int> { return ++number; };
  CHECK(Done().and_then(next).value() == 1);
  CHECK(Done().and_then(next).value() == 2);
}

// NOLINTEND(bugprone-use-after-move)
