// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2a. Each needs a title of its own, and a tag of its own: [2a.my7], [2a.my-idea].
//
// These tests have one thread. Those in explore/ have several. A Tracked value reports its life:
// the test fails if it leaks, is destroyed twice, or is read after its end. lives() counts what is
// alive, and the copies and moves so far.
#include <testkit/catch.hpp>

#include <patina/arc.hpp>

using namespace testkit;

TEST_CASE("A value lives as long as one of its owners", "[2a.my1]") {
  const auto first = patina::Arc<Tracked>::make("a", 7);
  {
    step("make a second owner, and drop it");
    const auto second = first.clone();
    CHECK(second->value() == 7);
  }
  CHECK(lives().alive == 1);
}
