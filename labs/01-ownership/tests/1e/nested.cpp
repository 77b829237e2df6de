// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: a Result inside a Result, as later labs use it. Both levels have the same error type.
#include <testkit/catch.hpp>

#include <patina/result.hpp>
#include <patina/try.hpp>

using namespace testkit;
using patina::Result;
using patina::unexpect;
// The inner value is a bool on purpose. A Result converts to bool, so a wrong solution may store
// that conversion by accident, in place of the real value.
using Inner = Result<bool, int>;
using Outer = Result<Inner, int>;

static std::string shape_of(const Outer& outer) {
  if (!outer) return "outer error";
  return !*outer ? "inner error" : **outer ? "true" : "false";
}

static Outer through_try(Outer outer) {
  PATINA_TRY(Inner inner, std::move(outer));
  return inner;
}

TEST_CASE("1e.38 No operation confuses the two levels of a nested Result", "[1e.38]") {
  const std::pair<std::string, Outer> all[] = {{"false", Outer(Inner(false))},
                                               {"inner error", Outer(Inner(unexpect, 1))},
                                               {"outer error", Outer(unexpect, 1)}};
  for (const auto& [shape, outer] : all) {
    step("pass along a Result that holds: " + shape);
    CHECK(shape_of(through_try(outer)) == shape);
    CHECK(shape_of(outer.transform([](Inner inner) { return inner; })) == shape);
    CHECK(shape_of(outer.and_then([](Inner inner) { return Outer(inner); })) == shape);
    CHECK(shape_of(outer.transform_error([](int error) { return error; })) == shape);
    CHECK(shape_of(outer.or_else([](int error) { return Outer(unexpect, error); })) == shape);
    for (auto [other_shape, other] : all) {
      step("compare, swap and assign it with one that holds: " + other_shape);
      CHECK((outer == other) == (shape == other_shape));
      Outer copy = outer;
      copy.swap(other);
      CHECK(shape_of(copy) == other_shape);
      copy = std::move(other);
      CHECK(shape_of(copy) == shape);
    }
  }
  step("keep a Result that can only be moved as the error of a Result<void, E>");
  using Owning = Result<std::unique_ptr<int>, int>;
  Result<void, Owning> refused(unexpect, Owning(std::make_unique<int>(7)));
  const Result<void, Owning> moved(std::move(refused));
  CHECK(**moved.error() == 7);
}
