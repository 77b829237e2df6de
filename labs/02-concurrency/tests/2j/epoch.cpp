// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j: the collector and the queue in one thread.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/notes.hpp>
#include <testkit/rule.hpp>

#include <patina/epoch.hpp>
#include <patina/queue.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

using namespace testkit;
using patina::Collector;
using patina::LinkedQueue;

static void count_call(int& calls) {
  note_event("the collector makes a deferred call");
  ++calls;
}

// Pins and flushes often enough for all that nobody holds.
static void let_time_pass(Collector& collector) {
  note_event("five times: pin() a new guard, flush() it, and drop it");
  for (int i = 0; i < 5; ++i) collector.pin().flush();
}

TEST_CASE("2j.02 A deferred call waits for all living guards, and is made once", "[2j.02]") {
  Collector collector;
  int calls = 0;
  {
    auto outer = collector.pin();
    step("defer a call through a second guard, drop it, and let time pass");
    {
      auto inner = collector.pin();
      note_event("with the first guard alive: pin() a second one, defer(call), flush(), drop it");
      inner.defer([&calls] { count_call(calls); });
      inner.flush();
    }
    let_time_pass(collector);
    CHECK(calls == 0);
  }
  step_about("lockfree.epoch-moves", "drop the first guard, and let time pass");
  let_time_pass(collector);
  CHECK(calls == 1);
  step("let more time pass");
  let_time_pass(collector);
  CHECK(calls == 1);
}

TEST_CASE("2j.03 A guard that repins no longer holds back earlier calls, but holds back later ones",
          "[2j.03]") {
  Collector collector;
  int calls = 0;
  auto guard = collector.pin();
  const auto defer_elsewhere = [&] {
    auto other = collector.pin();
    note_event("pin() another guard, defer(call), flush(), drop it");
    other.defer([&calls] { count_call(calls); });
    other.flush();
  };
  step("defer a call, and repin the guard that was there before");
  defer_elsewhere();
  let_time_pass(collector);
  CHECK(calls == 0);
  for (int i = 0; i < 5; ++i) {
    note_event("repin() and flush() the first guard");
    guard.repin();
    guard.flush();
  }
  CHECK(calls == 1);
  step_about("lockfree.epoch-repin", "defer another call: the guard has repinned, and still lives");
  defer_elsewhere();
  let_time_pass(collector);
  CHECK(calls == 1);
}

static void defer_chain(Collector& collector, int& left) {
  collector.pin().defer([&collector, &left] {
    if (--left > 0) defer_chain(collector, left);
  });
}

TEST_CASE("2j.04 A collector that ends makes all waiting calls, and the calls that these defer",
          "[2j.04]") {
  int calls = 0;
  {
    Collector collector;
    step("defer a call that defers another one, and drop the collector");
    auto guard = collector.pin();
    guard.defer([&calls, &collector] {
      count_call(calls);
      note_event("that call pins a guard, and defers another call");
      collector.pin().defer([&calls] { count_call(calls); });
    });
    CHECK(calls == 0);
  }
  CHECK(calls == 2);
  step("drop a collector that a guard still needs");
  const Death death = death_of([] {
    auto collector = std::make_unique<Collector>();
    auto guard = collector->pin();
    collector.reset();
  });
  CHECK(death.asserted());
  step("drop a collector with a chain of ten calls, each of which defers the next");
  int left = 10;
  {
    Collector collector;
    defer_chain(collector, left);
  }
  CHECK(left == 0);
  step("drop a collector that the older of two guards still needs");
  CHECK(death_of([] {
          auto collector = std::make_unique<Collector>();
          auto guard = collector->pin();
          static_cast<void>(collector->pin());
          collector.reset();
        }).asserted());
}

struct OnlySendValue {
  PATINA_DERIVE_SEND(OnlySendValue);
};
struct OnlySyncValue {
  PATINA_DERIVE_SYNC(OnlySyncValue);
};

TEST_CASE("2j.05 A queue gives the oldest value back first, and each value is destroyed once",
          "[2j.05]") {
  {
    LinkedQueue<MoveOnly> queue;
    step("push three values, and pop two");
    CHECK(queue.is_empty());
    for (int i = 1; i <= 3; ++i) queue.push(MoveOnly("a", i));
    CHECK_FALSE(queue.is_empty());
    CHECK(queue.pop()->value() == 1);
    CHECK(lives().alive == 2);
    CHECK(queue.pop()->value() == 2);
    step("pop one more than there are, push two, and drop the queue");
    CHECK(queue.pop()->value() == 3);
    CHECK_FALSE(queue.pop().has_value());
    CHECK(lives().alive == 0);
    queue.push(MoveOnly("b", 4));
    queue.push(MoveOnly("c", 5));
    CHECK(lives().alive == 2);
  }
  CHECK(lives().alive == 0);
  step_about("lockfree.send", "ask for Send and Sync of the queue");
  CHECK(patina::Send<LinkedQueue<std::unique_ptr<int>>>);
  CHECK(patina::Sync<LinkedQueue<std::unique_ptr<int>>>);
  CHECK_FALSE(patina::Send<LinkedQueue<std::string_view>>);
  CHECK_FALSE(patina::Sync<LinkedQueue<std::string_view>>);
  step_about("lockfree.send", "ask the same for values that are only Send, and only Sync");
  CHECK(patina::Send<LinkedQueue<OnlySendValue>>);
  CHECK(patina::Sync<LinkedQueue<OnlySendValue>>);
  CHECK_FALSE(patina::Send<LinkedQueue<OnlySyncValue>>);
  CHECK_FALSE(patina::Sync<LinkedQueue<OnlySyncValue>>);
  step(std::string("push eight values, and pop them") + kDelicate);
  LinkedQueue<Delicate> delicate;
  for (int i = 0; i < 8; ++i) delicate.push(Delicate(i));
  for (int i = 0; i < 8; ++i) REQUIRE(delicate.pop().value().state() == std::to_string(i));
}

TEST_CASE("2j.13 Without any flush, fewer than 1000 calls wait while guards come and go",
          "[2j.13]") {
  int deferred = 0, made = 0;
  Collector collector;
  step("defer three calls under each of 2000 guards, and never flush");
  for (int i = 0; i < 2000; ++i) {
    auto guard = collector.pin();
    for (int call = 0; call < 3; ++call, ++deferred) guard.defer([&made] { ++made; });
    const int waiting = deferred - made;
    REQUIRE(waiting < 1000);
  }
  step("defer a call under each of two nested guards, 2000 times");
  for (int i = 0; i < 2000; ++i, deferred += 2) {
    auto outer = collector.pin();
    auto inner = collector.pin();
    const int waiting = deferred - made;
    REQUIRE(waiting < 1000);
    outer.defer([&made] { ++made; });
    inner.defer([&made] { ++made; });
  }
  const auto come_and_go = [&](int guards) {
    for (int i = 0; i < guards; ++i, ++deferred) collector.pin().defer([&made] { ++made; });
  };
  step("let 2000 calls pile up behind one guard; drop it, and defer under 6000 more guards");
  {
    auto straggler = collector.pin();
    come_and_go(2000);
  }
  come_and_go(6000);
  const int still_waiting = deferred - made;
  CHECK(still_waiting < 1000);
}

TEST_CASE("2j.14 A deferred call may pin, defer and flush, and each call is still made once",
          "[2j.14]") {
  int outer = 0, inner = 0;
  Collector collector;
  struct Shared {
    Collector& collector;
    int& outer;
    int& inner;
  } shared{collector, outer, inner};
  step("defer three calls, each of which defers another one and flushes");
  for (int i = 0; i < 3; ++i) {
    auto guard = collector.pin();
    guard.defer([&shared] {
      ++shared.outer;
      auto nested = shared.collector.pin();
      nested.defer([&shared] { ++shared.inner; });
      nested.flush();
    });
    guard.flush();
  }
  step("let time pass");
  for (int i = 0; i < 4; ++i) let_time_pass(collector);
  CHECK(outer == 3);
  CHECK(inner == 3);
}

TEST_CASE(
    "2j.15 A guard holds back the calls that it has deferred itself, however often it flushes",
    "[2j.15]") {
  int calls = 0;
  Collector collector;
  auto guard = collector.pin();
  step("defer 200 calls under one guard, and flush after each");
  for (int i = 0; i < 200; ++i) {
    guard.defer([&calls] { ++calls; });
    guard.flush();
  }
  CHECK(calls == 0);
  step("defer 2000 more, and leave the flushes to the collector");
  for (int i = 0; i < 2000; ++i) guard.defer([&calls] { ++calls; });
  CHECK(calls == 0);
}
