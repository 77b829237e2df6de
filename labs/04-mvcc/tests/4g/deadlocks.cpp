// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: who waits for whom.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/mvcc/deadlocks.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using Wait = Hold::Wait;
using Cycle = std::vector<Wait>;

namespace {

Cycle wait(Deadlocks& deadlocks, std::uint64_t waiter, std::uint64_t holder,
           const std::string& key) {
  step(std::to_string(waiter) + " wants " + key + ", which " + std::to_string(holder) + " has");
  return deadlocks.wait({Timestamp{waiter}, Timestamp{holder}, key});
}

}  // namespace

TEST_CASE(
    "4g.14 A wait that would close a circle is refused, and the answer names the whole circle",
    "[4g.14]") {
  Deadlocks two;
  CHECK(wait(two, 10, 20, "b").empty());
  CHECK(wait(two, 20, 10, "a") ==
        Cycle{{Timestamp{20}, Timestamp{10}, "a"}, {Timestamp{10}, Timestamp{20}, "b"}});
  Deadlocks three;
  CHECK(wait(three, 5, 20, "b").empty());
  CHECK(wait(three, 10, 20, "b").empty());
  CHECK(wait(three, 20, 30, "c").empty());
  CHECK(wait(three, 40, 10, "a").empty());
  CHECK(wait(three, 30, 10, "a") == Cycle{{Timestamp{30}, Timestamp{10}, "a"},
                                          {Timestamp{10}, Timestamp{20}, "b"},
                                          {Timestamp{20}, Timestamp{30}, "c"}});
}

TEST_CASE("4g.15 Many transactions may wait for one, and one for many, without a circle",
          "[4g.15]") {
  Deadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 30, "c").empty());
  CHECK(wait(deadlocks, 20, 30, "c").empty());
  CHECK(wait(deadlocks, 40, 10, "a").empty());
  CHECK(wait(deadlocks, 40, 20, "b").empty());
  CHECK(wait(deadlocks, 30, 50, "e").empty());
  step("40 still has a request in line whose answer was lost");
  CHECK(wait(deadlocks, 50, 40, "d").size() == 4);
  step("50 was refused, so it does not wait");
  CHECK(wait(deadlocks, 60, 50, "e").empty());
  CHECK(wait(deadlocks, 40, 60, "f").empty());
}

TEST_CASE("4g.16 A wait that has ended closes no circle", "[4g.16]") {
  Deadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 10, 30, "c").empty());
  step("10 does not wait for b any more");
  deadlocks.stop(Timestamp{10}, "b");
  CHECK(wait(deadlocks, 20, 10, "a").empty());
  CHECK(wait(deadlocks, 30, 10, "a").size() == 2);
}

TEST_CASE("4g.17 When a key gets a new holder, the waiting transactions wait for the new holder",
          "[4g.17]") {
  Deadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 30, 20, "b").empty());
  step("20 has ended, and 30 has the key");
  deadlocks.stop(Timestamp{30}, "b");
  deadlocks.pass_on("b", Timestamp{30});
  CHECK(wait(deadlocks, 20, 10, "a").empty());
  CHECK(wait(deadlocks, 30, 10, "a") ==
        Cycle{{Timestamp{30}, Timestamp{10}, "a"}, {Timestamp{10}, Timestamp{30}, "b"}});
}

TEST_CASE(
    "4g.28 A cycle is found behind any wait of a transaction, and names no wait that leads "
    "elsewhere",
    "[4g.28]") {
  Deadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 20, 50, "e").empty());
  CHECK(wait(deadlocks, 10, 30, "c").empty());
  CHECK(wait(deadlocks, 10, 40, "d").empty());
  CHECK(wait(deadlocks, 30, 10, "a") ==
        Cycle{{Timestamp{30}, Timestamp{10}, "a"}, {Timestamp{10}, Timestamp{30}, "c"}});
  CHECK(wait(deadlocks, 60, 60, "f") == Cycle{{Timestamp{60}, Timestamp{60}, "f"}});
}

TEST_CASE("4g.29 pass_on and stop change all waits that they name, and no others", "[4g.29]") {
  Deadlocks deadlocks;
  for (const std::uint64_t waiter : {10, 10, 30}) CHECK(wait(deadlocks, waiter, 20, "b").empty());
  CHECK(wait(deadlocks, 50, 20, "c").empty());
  step("40 has b now, and 20 still has c");
  deadlocks.pass_on("b", Timestamp{40});
  CHECK(wait(deadlocks, 40, 30, "x").size() == 2);
  CHECK(wait(deadlocks, 20, 50, "y").size() == 2);
  step("10, which has asked twice, does not wait for b any more");
  deadlocks.stop(Timestamp{10}, "b");
  CHECK(wait(deadlocks, 40, 10, "z").empty());
}

TEST_CASE("4g.30 A wait for a transaction that is in a cycle of others closes no cycle",
          "[4g.30]") {
  Deadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 30, 10, "a").empty());
  step("30 has b now, so 10 and 30 wait for each other");
  deadlocks.pass_on("b", Timestamp{30});
  CHECK(wait(deadlocks, 40, 10, "a").empty());
}
