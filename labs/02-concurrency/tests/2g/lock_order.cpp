// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g: circles among locks, found by a single thread that never waits for anybody.
#include <testkit/catch.hpp>
#include <testkit/notes.hpp>
#include <testkit/rule.hpp>

#include <patina/lock_order.hpp>

#include <optional>
#include <source_location>
#include <string>
#include <vector>

using namespace testkit;
using patina::Inversion;
using patina::LockId;
using patina::OrderedMutex;

namespace {

// Notes each call and its result for the report.
class LockOrder : public patina::LockOrder {
 public:
  LockId add(const std::string& name) {
    names_.push_back(name);
    return patina::LockOrder::add(name);
  }
  std::optional<Inversion> acquire(LockId lock,
                                   std::source_location where = std::source_location::current()) {
    auto inversion = patina::LockOrder::acquire(lock, where);
    note_event("acquire(" + name_of(lock) + ") -> " +
               (inversion ? "an Inversion: " + inversion->text : "no Inversion"));
    return inversion;
  }
  void acquired_by_trying(LockId lock,
                          std::source_location where = std::source_location::current()) {
    note_event("acquired_by_trying(" + name_of(lock) + ")");
    patina::LockOrder::acquired_by_trying(lock, where);
  }
  void release(LockId lock) {
    note_event("release(" + name_of(lock) + ")");
    patina::LockOrder::release(lock);
  }

 private:
  std::string name_of(LockId lock) const { return names_.at(static_cast<std::size_t>(lock)); }

  std::vector<std::string> names_;
};

}  // namespace

// Takes two locks, one after the other, and lets go of both.
static std::optional<Inversion> take_both(LockOrder& order, LockId first, LockId second) {
  if (auto inversion = order.acquire(first)) return inversion;
  auto inversion = order.acquire(second);
  if (!inversion) order.release(second);
  order.release(first);
  return inversion;
}

TEST_CASE("2g.15 Two locks that are taken in both orders are reported, with both places",
          "[2g.15]") {
  LockOrder order;
  const LockId accounts = order.add("accounts");
  const LockId journal = order.add("journal");
  step("take the accounts and then the journal, twice");
  CHECK_FALSE(take_both(order, accounts, journal).has_value());
  CHECK_FALSE(take_both(order, accounts, journal).has_value());
  step("take the journal and then the accounts");
  const auto here = std::source_location::current();
  CHECK_FALSE(order.acquire(journal).has_value());
  const auto inversion = order.acquire(accounts);
  REQUIRE(inversion.has_value());
  CHECK(inversion->now.held_since.line() == here.line() + 1);
  CHECK(inversion->now.wanted_at.line() == here.line() + 2);
  CHECK((inversion->before.held == accounts && inversion->before.wanted == journal));
  CHECK(std::string(inversion->before.wanted_at.function_name()).find("take_both") !=
        std::string::npos);
  CHECK(inversion->text.find("journal is held since") != std::string::npos);
}

TEST_CASE(
    "2g.16 A circle of three locks is found too, although no two of them are taken in both orders",
    "[2g.16]") {
  LockOrder order;
  const LockId a = order.add("a"), b = order.add("b"), c = order.add("c");
  step("take a and b, and b and c");
  CHECK_FALSE(take_both(order, a, b).has_value());
  CHECK_FALSE(take_both(order, b, c).has_value());
  step("take c and a");
  const auto inversion = take_both(order, c, a);
  REQUIRE(inversion.has_value());
  CHECK((inversion->before.held == a));
  step("what was refused has drawn no arrow");
  CHECK_FALSE(take_both(order, a, c).has_value());
}

TEST_CASE("2g.17 Locks may be released in any order, but a thread that takes one twice asserts",
          "[2g.17]") {
  LockOrder order;
  const LockId a = order.add("a"), b = order.add("b"), c = order.add("c");
  step("take a, get b by trying, and let go of a first");
  CHECK_FALSE(order.acquire(a).has_value());
  order.acquired_by_trying(b);
  order.release(a);
  step("take c while only b is held: then a may still come after c");
  CHECK_FALSE(order.acquire(c).has_value());
  CHECK(order.acquire(c).has_value());
  order.release(b);
  order.release(c);
  CHECK_FALSE(take_both(order, c, a).has_value());
  step("let go of what is not held");
  CHECK(death_of([&] { order.release(a); }).asserted());
  step_about("sync.circle", "take a mutex twice");
  OrderedMutex mutex(order, "mutex");
  mutex.lock();
  CHECK(death_of([&] { mutex.lock(); }).says("mutex is held since"));
  mutex.unlock();
}

TEST_CASE(
    "2g.30 A lock that a try got counts as held, even against the order, and the try draws no "
    "arrow",
    "[2g.30]") {
  step("take a and then b");
  LockOrder order;
  const LockId a = order.add("a"), b = order.add("b"), c = order.add("c"), d = order.add("d");
  CHECK_FALSE(take_both(order, a, b).has_value());
  step("against the order a, b: hold b, and get a and c by trying");
  REQUIRE_FALSE(order.acquire(b).has_value());
  order.acquired_by_trying(a);
  order.acquired_by_trying(c);
  step("take d, and release all four");
  REQUIRE_FALSE(order.acquire(d).has_value());
  for (const LockId lock : {a, b, c, d}) order.release(lock);
  step("take c and then b: the try drew no arrow from b to c");
  CHECK_FALSE(take_both(order, c, b).has_value());
}

TEST_CASE("2g.31 Every lock that a thread holds counts, and the search follows every arrow",
          "[2g.31]") {
  step("take a and then b");
  LockOrder order;
  const LockId a = order.add("a"), b = order.add("b"), c = order.add("c"), d = order.add("d");
  CHECK_FALSE(take_both(order, a, b).has_value());
  step("hold a, get c by trying, and take d: this draws arrows from both to d");
  REQUIRE_FALSE(order.acquire(a).has_value());
  order.acquired_by_trying(c);
  REQUIRE_FALSE(order.acquire(d).has_value());
  for (const LockId lock : {a, c, d}) order.release(lock);
  step("take d and then a, and d and then c");
  CHECK(take_both(order, d, a).has_value());
  CHECK(take_both(order, d, c).has_value());
  step("hold d, get b by trying, and take c: the circle goes through the older lock");
  REQUIRE_FALSE(order.acquire(d).has_value());
  order.acquired_by_trying(b);
  REQUIRE(order.acquire(c).has_value());
  order.release(b), order.release(d);
}

TEST_CASE(
    "2g.32 An Inversion draws no arrow at all, and names where the opposite arrow was drawn first",
    "[2g.32]") {
  LockOrder order;
  const LockId a = order.add("a"), b = order.add("b"), c = order.add("c");
  step("take a and then b, here and once more in another place");
  const auto first = std::source_location::current();
  REQUIRE_FALSE(order.acquire(a).has_value());
  REQUIRE_FALSE(order.acquire(b, first).has_value());
  order.release(a), order.release(b);
  CHECK_FALSE(take_both(order, a, b).has_value());
  step("hold c, get b by trying, and want a");
  REQUIRE_FALSE(order.acquire(c).has_value());
  order.acquired_by_trying(b);
  const auto inversion = order.acquire(a);
  REQUIRE(inversion.has_value());
  CHECK(inversion->before.wanted_at.line() == first.line());
  order.release(b), order.release(c);
  step("take a and then c: the refused call drew no arrow from c to a");
  CHECK_FALSE(take_both(order, a, c).has_value());
}

TEST_CASE("2g.33 A lock of one LockOrder does not count as held in another", "[2g.33]") {
  LockOrder one, other;
  const LockId mine = one.add("mine"), theirs = other.add("theirs");
  step("hold the first lock of one order, and take the first lock of the other");
  REQUIRE_FALSE(one.acquire(mine).has_value());
  REQUIRE_FALSE(other.acquire(theirs).has_value());
  step("release the older one, and take it again");
  one.release(mine);
  REQUIRE_FALSE(one.acquire(mine).has_value());
  one.release(mine), other.release(theirs);
  step("hold only the lock of one order, and release the lock of the other");
  REQUIRE_FALSE(one.acquire(mine).has_value());
  CHECK(death_of([&] { other.release(theirs); }).asserted());
  one.release(mine);
}

TEST_CASE("2g.34 A lock of one LockOrder draws no arrow in another", "[2g.34]") {
  LockOrder one, other;
  const LockId mine = one.add("mine"), a = other.add("a"), b = other.add("b");
  step("hold the first lock of one order, and take b, the second lock of the other");
  REQUIRE_FALSE(one.acquire(mine).has_value());
  REQUIRE_FALSE(other.acquire(b).has_value());
  one.release(mine), other.release(b);
  step("take b and then a: a was never held before b");
  CHECK_FALSE(take_both(other, b, a).has_value());
}
