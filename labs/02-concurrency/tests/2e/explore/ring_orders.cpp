// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e under the explorer: the litmus test "store buffering", with rings in place of variables.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/ring.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;
using patina::Ring;

// Each of two threads changes one ring, and then calls `has_value` on the other ring.
static void change_and_ask(bool (*has_value)(const Ring<int>&)) {
  for (const bool pushes : {true, false}) {
    explore::explore({.executions_max = 1000}, [&] {
      Ring<int> left(1), right(1);
      if (!pushes) check(left.push(1) && right.push(1), "there is room for one");
      const auto sees_change = [&](Ring<int>& mine, const Ring<int>& theirs) {
        check(pushes ? mine.push(1).has_value() : mine.pop().has_value(), "the call succeeds");
        return has_value(theirs) == pushes;
      };
      bool other_sees = false;
      patina::rt::thread other([&] { other_sees = sees_change(right, left); });
      const bool this_sees = sees_change(left, right);
      other.join();
      check(this_sees || other_sees, "one change came first, and the other thread sees it");
    });
  }
}

TEST_CASE("2e.31 len, is_empty and is_full fit one order on which all threads agree", "[2e.31]") {
  step("in two threads: push or pop in one ring, and ask for len of the other");
  change_and_ask([](const Ring<int>& ring) { return ring.len() == 1; });
  step("do the same with is_empty");
  change_and_ask([](const Ring<int>& ring) { return !ring.is_empty(); });
  step("do the same with is_full");
  change_and_ask([](const Ring<int>& ring) { return ring.is_full(); });
}
