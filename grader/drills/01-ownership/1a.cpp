// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 1a. Each needs a title of its own, and a tag of its own: [1a.my7], [1a.my-idea].
//
// A Tracked value reports its life: the test fails if it leaks, is destroyed twice, or is read
// after its end. lives() counts what is alive, and the copies and moves so far.
//
// ending_of(f) runs f in a child process, and says whether it asserted. blame_of(f) is the line
// that the assertion blames, which you can compare with this_line().
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/box.hpp>

#include <utility>

using namespace testkit;
using patina::Box;

TEST_CASE("A value dies with its Box", "[1a.my1]") {
  {
    const auto box = Box<Tracked>::make("a", 7);
    CHECK(box->value() == 7);
    step("leave the block");
  }
  CHECK(lives().alive == 0);
}

TEST_CASE("A Box that was moved from cannot be read", "[1a.my2]") {
  auto first = Box<int>::make(7);
  const auto read_first = [&] { static_cast<void>(*first); };
  step("move the Box, and read the old one");
  const auto second = std::move(first);
  CHECK(ending_of(read_first) == kAssertion);
}
