// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1b in this file. Give each test a unique title and a unique tag, such as
// [1b.my7] or [1b.my-idea].
//
// A Tracked value records its construction and destruction. The test fails if such a value leaks,
// is destroyed twice, or is read after its destruction. lives() counts the Tracked values that are
// alive, and the copies and moves so far.
//
// bytes_leaked_by(f) calls f many times, and finds memory that is never freed.
#include <testkit/catch.hpp>
#include <testkit/heap_growth.hpp>

#include <patina/rc.hpp>

using namespace testkit;
using patina::Rc;

TEST_CASE("A value lives as long as one of its owners", "[1b.my1]") {
  const auto first = Rc<Tracked>::make("a", 7);
  {
    step("make a second owner, and drop it");
    const auto second = first.clone();
    CHECK(strong_count(second) == 2);
  }
  CHECK(lives().alive == 1);
  CHECK(first->value() == 7);
}

TEST_CASE("The last Weak frees the memory", "[1b.my2]") {
  const auto outlive_the_owner = [] { const auto weak = Rc<int>::make(7).downgrade(); };
  CHECK(bytes_leaked_by(outlive_the_owner) == 0);
}
