// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1a in this file. Give each test a unique title and a unique tag, such as
// [1a.my7] or [1a.my-idea].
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
