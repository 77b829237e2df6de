// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: clients that meet each other's locks.
#include <testkit/catch.hpp>

#include <patina/future.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_transact.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Result;
using patina::Task;

using Tried = Result<void, Unreachable>;

static Task<TransactionOutcome> put(Service& service, std::string key, std::string value,
                                    std::chrono::milliseconds thinks = 0ms) {
  auto transaction = co_await subject::Transaction::begin(service);
  transaction->put(std::move(key), std::move(value));
  if (thinks > 0ms) co_await patina::sleep_for(thinks);
  co_return co_await transaction->commit();
}

static Task<std::string> read(Service& service, std::string key) {
  auto transaction = co_await subject::Transaction::begin(service);
  const auto value = co_await transaction->get(std::move(key));
  co_return value.has_value() ? value->value_or("none") : "unreachable";
}

TEST_CASE("4e.11 As long as its client works, a transaction does not count as dead", "[4e.11]") {
  MvccWorld world;
  step("a client thinks for a minute; then its commit gets lost five times, a second each");
  world.wire.delay = 1s;
  world.wire.on_request = [lost = 0](const Request& request, int) mutable {
    return std::holds_alternative<Commit>(request) && lost++ < 5 ? Wire::lose_request
                                                                 : Wire::arrives;
  };
  auto slow = world.executor.spawn(put(world.wire, "x", "slow", 1min));
  world.run(patina::sleep_for(60'500ms));
  step("meanwhile others want to write the same key");
  for (int i = 0; i < 6; ++i) {
    CHECK(world.run(put(world.store, "x", "fast")).kind == TransactionOutcome::conflict);
    world.run(patina::sleep_for(1s));
  }
  CHECK(world.run(std::move(slow)).kind == TransactionOutcome::committed);
}

TEST_CASE("4e.12 A reader does not wait for the lock of a living transaction", "[4e.12]") {
  MvccWorld world;
  world.run(put(world.store, "x", "old"));
  world.wire.delay = 1s;
  auto slow = world.executor.spawn(put(world.wire, "x", "new"));
  world.run(patina::sleep_for(500ms));
  REQUIRE(world.locks() == 1);
  CHECK(world.run(read(world.store, "x")) == "old");
  CHECK(world.now() < 600ms);
  CHECK(world.run(std::move(slow)).kind == TransactionOutcome::committed);
  CHECK(world.run(read(world.store, "x")) == "new");
}

TEST_CASE(
    "4e.13 A read at a timestamp always gives the same value: nobody commits before it afterwards",
    "[4e.13]") {
  MvccWorld world;
  world.run(put(world.store, "x", "old"));
  Get reading{"x", {}, {}};
  const auto value = [&] {
    return std::get<Get::Answer>(*world.store.execute_now(reading)).value.value_or("none");
  };
  world.wire.on_request = [&](const Request& request, int) {
    if (std::holds_alternative<Prewrite>(request)) {
      step("a client reads just before the writer locks its keys");
      reading.at = world.store.timestamp_now();
      CHECK(value() == "old");
    }
    return Wire::arrives;
  };
  CHECK(world.run(put(world.wire, "x", "new")).kind == TransactionOutcome::committed);
  step("read again at the same timestamp");
  CHECK(value() == "old");
}

TEST_CASE("4e.14 Two transactions that each hold a key that the other wants do not both wait",
          "[4e.14]") {
  MvccWorld world;
  step("two live transactions hold a lock each, and then each wants the other's key");
  auto first = world.run(subject::Transaction::begin(world.wire));
  auto second = world.run(subject::Transaction::begin(world.wire));
  const auto lock = [&](Timestamp start, const char* key) {
    const Mutation mutation{LockKind::put, key, "1"};
    static_cast<void>(world.store.execute_now(Prewrite{start, key, {mutation}, 60'000, false}));
  };
  lock(first->start(), "a");
  lock(second->start(), "b");
  for (subject::Transaction* const one : {&*first, &*second})
    for (const char* const key : {"a", "b"}) one->put(key, "2");
  auto waits = world.executor.spawn(first->commit());
  const TransactionOutcome gave_way = world.run(second->commit());
  CHECK(gave_way.kind == TransactionOutcome::conflict);
  CHECK(world.run(std::move(waits)).kind == TransactionOutcome::committed);
  CHECK(world.now() < 1s);
}

// Moves 1 from one account to the next, until it is done.
static Task<TransactionOutcome> moves(Service& service, int from, int to) {
  const auto outcome =
      co_await subject::transact(service, [&](subject::Transaction& transaction) -> Task<Tried> {
        for (const auto& [account, change] : {std::pair(from, -1), std::pair(to, 1)}) {
          const std::string key = "account" + std::to_string(account);
          const auto balance = co_await transaction.get(key);
          if (!balance.has_value()) co_return patina::unexpected(balance.error());
          transaction.put(key, std::to_string(std::stoi(balance->value_or("100")) + change));
        }
        co_return Tried();
      });
  co_return *outcome;
}

TEST_CASE(
    "4e.15 If many clients move money at once, each transfer happens once, and the sum stays the "
    "same",
    "[4e.15]") {
  MvccWorld world;
  world.wire.delay = 1ms;
  world.wire.on_request = [](const Request&, int number) {
    return number % 7 == 3 ? Wire::lose_answer : Wire::arrives;
  };
  std::vector<Task<TransactionOutcome>> clients;
  for (int i = 0; i < 12; ++i) clients.push_back(moves(world.wire, i % 4, (i + 1 + i / 4) % 4));
  for (const TransactionOutcome& outcome : world.run(patina::join_all(std::move(clients))))
    CHECK(outcome.kind == TransactionOutcome::committed);
  int sum = 0;
  for (int i = 0; i < 4; ++i)
    sum += std::stoi(world.run(read(world.store, "account" + std::to_string(i))));
  CHECK(sum == 400);
  CHECK(world.locks() == 0);
}

TEST_CASE("4e.16 transact never repeats a transaction that may be committed", "[4e.16]") {
  MvccWorld world;
  bool is_cut = false;
  world.wire.on_request = [&](const Request& request, int) {
    is_cut = is_cut || std::holds_alternative<Commit>(request);
    return is_cut ? Wire::lose_answer : Wire::arrives;
  };
  int runs = 0;
  const auto body = [&](subject::Transaction& transaction) -> Task<Tried> {
    ++runs;
    transaction.put("x", "1");
    co_return Tried();
  };
  const auto outcome = world.run(subject::transact(world.wire, body));
  CHECK(outcome->kind == TransactionOutcome::undetermined);
  CHECK(runs == 1);
}
