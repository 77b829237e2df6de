// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: who waits for whom.
#include <testkit/catch.hpp>
#include <testkit/mvcc/noted_deadlocks.hpp>
#include <testkit/mvcc/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <array>
#include <bitset>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using testkit::Dice;
using testkit::NotedDeadlocks;
using testkit::numbered;
using testkit::step;
using Wait = Hold::Wait;
using Cycle = std::vector<Wait>;

namespace {

Cycle wait(NotedDeadlocks& deadlocks, std::uint64_t waiter, std::uint64_t holder,
           const std::string& key) {
  step(std::to_string(waiter) + " wants " + key + ", which " + std::to_string(holder) + " has");
  return deadlocks.wait({Timestamp{waiter}, Timestamp{holder}, key});
}

}  // namespace

TEST_CASE(
    "4g.14 A wait that would close a circle is refused, and the answer names the whole circle",
    "[4g.14]") {
  NotedDeadlocks two;
  CHECK(wait(two, 10, 20, "b").empty());
  CHECK(wait(two, 20, 10, "a") ==
        Cycle{{Timestamp{20}, Timestamp{10}, "a"}, {Timestamp{10}, Timestamp{20}, "b"}});
  NotedDeadlocks three;
  CHECK(wait(three, 5, 20, "b").empty());
  CHECK(wait(three, 10, 20, "b").empty());
  CHECK(wait(three, 20, 30, "c").empty());
  CHECK(wait(three, 40, 10, "a").empty());
  CHECK(wait(three, 30, 10, "a") == Cycle{{Timestamp{30}, Timestamp{10}, "a"},
                                          {Timestamp{10}, Timestamp{20}, "b"},
                                          {Timestamp{20}, Timestamp{30}, "c"}});
}

// Many paths lead from the first layer to a transaction in the last.
static void check_layers() {
  step("in a new graph of 6 layers of two transactions, each waits for both of the next layer");
  NotedDeadlocks deadlocks;
  const auto waits = [&](std::uint64_t waiter, std::uint64_t holder) {
    return deadlocks.wait({Timestamp{waiter}, Timestamp{holder}, numbered("k", holder)});
  };
  for (std::uint64_t layer = 10; layer < 60; layer += 10)
    for (const std::uint64_t waiter : {layer, layer + 2})
      for (const std::uint64_t holder : {layer + 10, layer + 12})
        REQUIRE(waits(waiter, holder).empty());
  CHECK(waits(2, 10).empty());
  step("a transaction of the last layer waits for one of the first");
  CHECK(waits(62, 12).size() == 6);
}

TEST_CASE("4g.15 Many transactions may wait for one, and one for many, without a circle",
          "[4g.15]") {
  NotedDeadlocks deadlocks;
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
  check_layers();
}

TEST_CASE("4g.16 A wait that has ended closes no circle", "[4g.16]") {
  NotedDeadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 10, 30, "c").empty());
  step("10 does not wait for b any more");
  deadlocks.stop(Timestamp{10}, "b");
  CHECK(wait(deadlocks, 20, 10, "a").empty());
  CHECK(wait(deadlocks, 30, 10, "a").size() == 2);
}

TEST_CASE("4g.17 When a key gets a new holder, the waiting transactions wait for the new holder",
          "[4g.17]") {
  NotedDeadlocks deadlocks;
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
    "4g.28 A cycle is found after any wait of a transaction, and names no wait that leads "
    "elsewhere",
    "[4g.28]") {
  NotedDeadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 20, 50, "e").empty());
  CHECK(wait(deadlocks, 10, 30, "c").empty());
  CHECK(wait(deadlocks, 10, 40, "d").empty());
  CHECK(wait(deadlocks, 30, 10, "a") ==
        Cycle{{Timestamp{30}, Timestamp{10}, "a"}, {Timestamp{10}, Timestamp{30}, "c"}});
  CHECK(wait(deadlocks, 60, 60, "f") == Cycle{{Timestamp{60}, Timestamp{60}, "f"}});
}

namespace {

const testkit::Reach waits_reach("4g deadlocks", {"wait", "refused wait", "stop", "pass_on"});

// Transactions 1 to 5 compete for six keys. A key may get a new holder without a call of pass_on,
// so two waits for one key may name different holders, even two waits of one transaction.
struct WaitsModel {
  using Transactions = std::bitset<6>;
  struct Key {
    std::string name;
    std::size_t holder;
  };

  std::array<Key, 6> keys = {{{"a", 1}, {"b", 1}, {"c", 2}, {"d", 3}, {"e", 4}, {"f", 5}}};
  std::vector<Wait> noted;  // each wait once
  NotedDeadlocks deadlocks;

  WaitsModel() { step("begin again, with a graph without waits"); }

  bool leads(Timestamp from, Timestamp to) const {
    Transactions reached;
    reached.set(from.value());
    for (std::size_t pass = 0; pass < reached.size(); ++pass)
      for (const Wait& each : noted)
        if (reached.test(each.waiter.value())) reached.set(each.holder.value());
    return reached.test(to.value());
  }

  testkit::Kinds kinds() const {
    bool has_cycle = false, has_line = false, has_two_keys = false, has_self_wait = false;
    bool has_two_holders = false;
    for (const Wait& one : noted) {
      has_self_wait |= one.waiter == one.holder;
      has_cycle |= one.waiter != one.holder && leads(one.holder, one.waiter);
      for (const Wait& other : noted) {
        has_line |= one.key == other.key && one.waiter != other.waiter;
        if (one.waiter != other.waiter) continue;
        has_two_keys |= one.key != other.key;
        has_two_holders |= one.key == other.key && one.holder != other.holder;
      }
    }
    return {{"no waits", noted.empty()},
            {"several wait for one key", has_line},
            {"one waits for several keys", has_two_keys},
            {"one waits for two holders of a key", has_two_holders},
            {"a holder still waits for its key", has_self_wait},
            {"a cycle that pass_on has left", has_cycle}};
  }

  bool is_noted(const Wait& told) const { return std::ranges::count(noted, told) > 0; }

  bool waits_for(std::size_t waiter, const Key& key) const {
    return std::ranges::any_of(noted, [&](const Wait& each) {
      return each.waiter == Timestamp{waiter} && each.key == key.name;
    });
  }

  void ask(Dice& dice) {
    Key& key = keys[dice.below(keys.size())];
    const std::size_t waiter = 1 + dice.below(5);
    if (dice.one_in(4)) key.holder = 1 + dice.below(5);
    const Wait asked{Timestamp{waiter}, Timestamp{key.holder}, key.name};
    const bool closes_cycle = leads(asked.holder, asked.waiter);
    waits_reach.count(closes_cycle ? "refused wait" : "wait", *this);
    const Cycle cycle = wait(deadlocks, waiter, key.holder, key.name);
    if (!closes_cycle) {
      REQUIRE(cycle == Cycle{});
      if (!is_noted(asked)) noted.push_back(asked);
      return;
    }
    REQUIRE_FALSE(cycle.empty());
    REQUIRE(cycle.front() == asked);
    Transactions named;
    for (std::size_t i = 0; i < cycle.size(); ++i) {
      REQUIRE(cycle[i].holder == cycle[(i + 1) % cycle.size()].waiter);
      testkit::check(i == 0 || is_noted(cycle[i]), "each wait in the cycle exists");
      // "It tells no wait that does not belong to the circle".
      testkit::check(!named.test(cycle[i].waiter.value()), "no transaction is twice in the cycle");
      named.set(cycle[i].waiter.value());
    }
    // "If the second is refused, the first may stay or go", so the first wait ends here.
    if (waits_for(waiter, key)) end_wait(waiter, key);
  }

  void end_wait(std::size_t waiter, const Key& key) {
    step(std::to_string(waiter) + " does not wait for " + key.name + " any more");
    deadlocks.stop(Timestamp{waiter}, key.name);
    std::erase_if(noted, [&](const Wait& each) {
      return each.waiter == Timestamp{waiter} && each.key == key.name;
    });
  }

  void stop(Dice& dice) {
    const Key& key = keys[dice.below(keys.size())];
    const std::size_t waiter = 1 + dice.below(5);
    waits_reach.count("stop", *this);
    end_wait(waiter, key);
  }

  void pass_on(Dice& dice) {
    Key& key = keys[dice.below(keys.size())];
    // The new holder may stop waiting before or after pass_on, but does before the next one.
    for (std::size_t each = 1; each <= 5; ++each)
      if (is_noted({Timestamp{each}, Timestamp{each}, key.name})) end_wait(each, key);
    const std::size_t holder = 1 + dice.below(5);
    if (waits_for(holder, key) && dice.one_in(2)) end_wait(holder, key);
    waits_reach.count("pass_on", *this);
    key.holder = holder;
    step(std::to_string(key.holder) + " has " + key.name + " now");
    deadlocks.pass_on(key.name, Timestamp{key.holder});
    for (Wait& each : std::exchange(noted, {})) {
      if (each.key == key.name) each.holder = Timestamp{holder};
      if (!is_noted(each)) noted.push_back(each);
    }
  }

  void compare() const {}  // only wait() has an answer
};

}  // namespace

TEST_CASE("4g.29 pass_on and stop change all waits that they name, and no others", "[4g.29]") {
  NotedDeadlocks deadlocks;
  for (const std::uint64_t waiter : {10, 10, 30}) CHECK(wait(deadlocks, waiter, 20, "b").empty());
  CHECK(wait(deadlocks, 50, 20, "c").empty());
  step("40 has b now, and 20 still has c");
  deadlocks.pass_on("b", Timestamp{40});
  CHECK(wait(deadlocks, 40, 30, "x").size() == 2);
  CHECK(wait(deadlocks, 20, 50, "y").size() == 2);
  step("10, which has asked twice, does not wait for b any more");
  deadlocks.stop(Timestamp{10}, "b");
  CHECK(wait(deadlocks, 40, 10, "z").empty());
  testkit::check_sequences<WaitsModel>({&WaitsModel::ask, &WaitsModel::stop, &WaitsModel::pass_on},
                                       8000);
}

TEST_CASE("4g.30 A wait for a transaction that is in a cycle of others closes no cycle",
          "[4g.30]") {
  NotedDeadlocks deadlocks;
  CHECK(wait(deadlocks, 10, 20, "b").empty());
  CHECK(wait(deadlocks, 30, 10, "a").empty());
  step("30 has b now, so 10 and 30 wait for each other");
  deadlocks.pass_on("b", Timestamp{30});
  CHECK(wait(deadlocks, 40, 10, "a").empty());
}

TEST_CASE("4g.34 A cycle is found however long it is", "[4g.34]") {
  NotedDeadlocks deadlocks;
  step("each of the transactions 1 to 299 waits for the next one");
  for (std::uint64_t waiter = 1; waiter < 300; ++waiter) {
    const Wait next{Timestamp{waiter}, Timestamp{waiter + 1}, numbered("k", waiter)};
    REQUIRE(deadlocks.wait(next).empty());
  }
  CHECK(wait(deadlocks, 300, 1, "a").size() == 300);
}
