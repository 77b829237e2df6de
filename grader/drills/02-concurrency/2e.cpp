// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2e in this file. Give each test a unique title and a unique tag, such as
// [2e.my7] or [2e.my-idea].
//
// These tests have one thread. Those in explore/ have several. A Tracked value records its
// construction and destruction. The test fails if such a value leaks, is destroyed twice, or is
// read after its destruction. lives() counts the Tracked values that are alive, and the copies and
// moves so far.
#include <testkit/catch.hpp>

#include <patina/ring.hpp>
#include <patina/treiber.hpp>

using namespace testkit;

TEST_CASE("A ring gives out its oldest value, and a stack its newest", "[2e.my1]") {
  patina::Ring<int> ring(2);
  patina::TreiberStack<int> stack;
  for (const int value : {7, 8}) {
    CHECK(ring.push(value).has_value());
    stack.push(value);
  }
  CHECK(ring.pop().value_or(0) == 7);
  CHECK(stack.pop().value_or(0) == 8);
}
