// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1e in this file. Give each test a unique title and a unique tag, such as
// [1e.my7] or [1e.my-idea].
//
// A Tracked value records its construction and destruction. The test fails if such a value leaks,
// is destroyed twice, or is read after its destruction. lives() counts the Tracked values that are
// alive, and the copies and moves so far.
//
// ending_of(f) runs f in a child process, and says whether f failed an assertion. blame_of(f)
// returns the source line that the failed assertion reports. You can compare that line with
// this_line().
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/result.hpp>
#include <patina/try.hpp>

#include <string>

using namespace testkit;
using Number = patina::Result<int, std::string>;

static Number doubled(const Number& number) {
  PATINA_TRY(const int value, number);
  return 2 * value;
}

TEST_CASE("PATINA_TRY names a value, and passes an error on", "[1e.my1]") {
  CHECK((doubled(7) == Number(14)));
  CHECK_FALSE((doubled(7) == Number(7)));
  const Number bad = doubled(patina::unexpected("no number"));
  REQUIRE_FALSE(bad.has_value());
  CHECK(bad.error() == "no number");
}

TEST_CASE("A Result with a value has no error to read", "[1e.my2]") {
  const patina::Result<Tracked, int> good = Tracked("a", 7);
  CHECK(lives().copies == 0);
  CHECK(ending_of([&] { static_cast<void>(good.error()); }) == kAssertion);
}
