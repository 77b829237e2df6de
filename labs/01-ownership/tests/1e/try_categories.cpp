// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: both forms of PATINA_TRY, on an lvalue and on an rvalue.
#include <testkit/catch.hpp>

#include <patina/try.hpp>

#include <utility>

using namespace testkit;
using patina::Result;
using patina::unexpect;

using Attempt = Result<Tracked, Tracked>;

static Result<int, Tracked> try_with_name(Attempt& source) {
  PATINA_TRY(auto value, source);
  return value.value();
}
static Result<int, Tracked> try_alone(Attempt& source) {
  PATINA_TRY(source);
  return 0;
}

TEST_CASE("1e.36 PATINA_TRY copies out of an lvalue that is not const, and never empties it",
          "[1e.36]") {
  Attempt good(std::in_place, "value", 1);
  Attempt bad(unexpect, "error", 2);
  step("PATINA_TRY(auto value, source) on an lvalue that holds a value");
  CHECK(try_with_name(good).value() == 1);
  REQUIRE(good->value() == 1);
  step("PATINA_TRY(auto value, source) on an lvalue that holds an error");
  CHECK(try_with_name(bad).error().value() == 2);
  REQUIRE(bad.error().value() == 2);
  step("PATINA_TRY(source) on an lvalue that holds a value");
  CHECK(try_alone(good).value() == 0);
  REQUIRE(good->value() == 1);
  step("PATINA_TRY(source) on an lvalue that holds an error");
  CHECK(try_alone(bad).error().value() == 2);
  CHECK(bad.error().value() == 2);
}

static Attempt counted_attempt(int& attempts, bool succeeds) {
  ++attempts;
  return succeeds ? Attempt(std::in_place, "value", 1) : Attempt(unexpect, "error", 2);
}

// The branches have no braces: PATINA_TRY(expression) is one statement.
static Result<int, Tracked> try_in_branch(int& attempts, bool succeeds) {
  if (succeeds)
    PATINA_TRY(counted_attempt(attempts, true));
  else
    PATINA_TRY(counted_attempt(attempts, false));
  return 0;
}

TEST_CASE("1e.37 PATINA_TRY without a name evaluates its expression once, and moves the error",
          "[1e.37]") {
  int attempts = 0;
  step("PATINA_TRY(expression) with an rvalue that holds a value");
  CHECK(try_in_branch(attempts, true).value() == 0);
  CHECK(std::exchange(attempts, 0) == 1);
  step("PATINA_TRY(expression) with an rvalue that holds an error");
  CHECK(try_in_branch(attempts, false).error().value() == 2);
  CHECK(attempts == 1);
  CHECK(lives().copies == 0);
}
