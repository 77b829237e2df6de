// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: latches and group commit at work in a Store. Its disk takes a millisecond for each write.
#include <testkit/catch.hpp>

#include <patina/future.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/slow_store.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/transactions.hpp>

#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using patina::Task;

TEST_CASE(
    "4f.14 Clients that count together lose no count, and need far fewer writes than transactions",
    "[4f.14]") {
  StoreWorld world;
  step("64 clients, four on each counter");
  std::vector<Task<TransactionOutcome>> clients;
  for (int i = 0; i < 64; ++i)
    clients.push_back(add_one(world.store, "k" + std::to_string(i % 16)));
  for (const TransactionOutcome& outcome : world.run(patina::join_all(std::move(clients))))
    CHECK_ABOUT("store.isolated", outcome.kind == TransactionOutcome::committed);
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.store));
  const auto counters = world.run(reader.scan(Range()));
  CHECK_ABOUT("store.isolated", counters->size() == 16);
  for (const Pair& counter : *counters) CHECK_ABOUT("store.isolated", counter.value == "4");
  CHECK(world.engine.writes <= 16);
}

// Asks a store to lock keys, each time for another transaction.
static Task<bool> locks(Store& store, std::vector<std::string> keys) {
  const auto start = co_await store.timestamp();
  Prewrite request{*start, keys.front(), {}, 1000, false};
  for (const std::string& key : keys) request.mutations.push_back({LockKind::put, key, "1"});
  const auto answer = co_await ask(store, std::move(request));
  co_return answer->blockers.empty() && !answer->conflict;
}

TEST_CASE("4f.17 If many requests want to lock a key at the same time, exactly one succeeds",
          "[4f.17]") {
  step("8 transactions send a prewrite for a at the same time");
  StoreWorld world;
  std::vector<Task<bool>> tasks;
  for (int i = 0; i < 8; ++i) tasks.push_back(locks(world.store, {"a", "b" + std::to_string(i)}));
  int locked = 0;
  for (const bool has_locked : world.run(patina::join_all(std::move(tasks)))) locked += has_locked;
  CHECK(locked == 1);
}

TEST_CASE("4f.18 Requests for different keys share a write, so there is not one latch for all keys",
          "[4f.18]") {
  step("64 transactions each lock another key at the same time");
  StoreWorld world;
  std::vector<Task<bool>> tasks;
  for (int i = 0; i < 64; ++i) tasks.push_back(locks(world.store, {"k" + std::to_string(i)}));
  for (const bool has_locked : world.run(patina::join_all(std::move(tasks)))) CHECK(has_locked);
  CHECK(world.engine.writes <= 4);
}

TEST_CASE("4f.19 A store writes nothing for a read, and once for a transaction in one request",
          "[4f.19]") {
  step("a client adds 1 to a counter");
  StoreWorld world;
  CHECK(world.run(add_one(world.store, "a")).kind == TransactionOutcome::committed);
  CHECK(world.engine.writes == 1);
  step("read a hundred times");
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.store));
  for (int i = 0; i < 100; ++i) CHECK(world.run(reader.get("a")) == "1");
  CHECK(world.engine.writes == 1);
}

TEST_CASE("4f.20 A request whose caller is gone is still finished, and blocks no other request",
          "[4f.20]") {
  step("a task sends a prewrite for a, and is dropped; then others lock {a, b} and {b}");
  StoreWorld world;
  auto dropped = std::make_optional(world.executor.spawn(locks(world.store, {"a"})));
  world.executor.run_until_stalled();
  dropped.reset();
  CHECK_FALSE(world.run(locks(world.store, {"a", "b"})));
  CHECK(world.run(locks(world.store, {"b"})));
}
