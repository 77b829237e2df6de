// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2a in this file. Give each test a unique title and a unique tag, such as
// [2a.my7] or [2a.my-idea].
//
// These tests have one thread. Those in explore/ have several. A Tracked value records its
// construction and destruction. The test fails if such a value leaks, is destroyed twice, or is
// read after its destruction. lives() counts the Tracked values that are alive, and the copies and
// moves so far.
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
