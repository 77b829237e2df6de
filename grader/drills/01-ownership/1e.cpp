// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 1e. Each needs a title of its own, and a tag of its own: [1e.my7], [1e.my-idea].
//
// A Tracked value reports its life: the test fails if it leaks, is destroyed twice, or is read
// after its end. lives() counts what is alive, and the copies and moves so far.
//
// ending_of(f) runs f in a child process, and says whether it asserted. blame_of(f) is the line
// that the assertion blames, which you can compare with this_line().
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
