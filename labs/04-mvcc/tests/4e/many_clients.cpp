// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: clients that meet each other's locks.
#include <testkit/catch.hpp>

#include <patina/future.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_transact.hpp>
#include <testkit/rule.hpp>

#include <chrono>
#include <cstdint>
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
  TracedWorld world;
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
  step("a slow client locks x; meanwhile another one reads x");
  TracedWorld world;
  world.run(put(world.store, "x", "old"));
  world.wire.delay = 1s;
  auto slow = world.executor.spawn(put(world.wire, "x", "new"));
  world.run(patina::sleep_for(500ms));
  REQUIRE(world.locks() == 1);
  CHECK(world.run(read(world.store, "x")) == "old");
  CHECK(world.now() < 600ms);
  CHECK(world.run(std::move(slow)).kind == TransactionOutcome::committed);
  CHECK_ABOUT("client.snapshot", world.run(read(world.store, "x")) == "new");
}

TEST_CASE(
    "4e.13 A read at a timestamp always gives the same value: nobody commits before it afterwards",
    "[4e.13]") {
  TracedWorld world;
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
  CHECK_ABOUT("client.progress",
              world.run(put(world.wire, "x", "new")).kind == TransactionOutcome::committed);
  step("read again at the same timestamp");
  CHECK(value() == "old");
}

// Whether to wait is decided anew for each lock: a writer that has waited still gives way.
static void check_gives_way_after_waiting(int younger_count) {
  TracedWorld world;
  const auto lock = [&](Timestamp start, std::uint64_t ttl_ms) {
    const Prewrite theirs{start, "a", {{LockKind::put, "a", "1"}}, ttl_ms, false};
    REQUIRE(world.store.execute_now(theirs).has_value());
  };
  const Timestamp older = world.store.timestamp_now();
  auto writer = world.run(subject::Transaction::begin(world.wire, {3s, 60s})).value();
  writer.put("a", "2");
  auto committing = world.executor.spawn(writer.commit());
  for (int i = 0; i < younger_count; ++i) {
    step("a writer wants to commit a; a younger transaction locks it, and rolls back after 500 ms");
    const Timestamp younger = world.store.timestamp_now();
    lock(younger, 1000);
    world.run(patina::sleep_for(500ms));
    REQUIRE_FALSE(committing.is_finished());
    REQUIRE(world.store.execute_now(Rollback{younger, {"a"}}).has_value());
  }
  step("at once an older transaction locks a, for an hour: the writer has to give way");
  lock(older, 3'600'000);
  CHECK(world.run(std::move(committing)).kind == TransactionOutcome::conflict);
  CHECK(world.now() < 10s);
}

TEST_CASE("4e.14 Two transactions that each hold a key that the other wants do not both wait",
          "[4e.14]") {
  TracedWorld world;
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
  for (const int younger_count : {1, 3})
    if (broken_rules() == 0) check_gives_way_after_waiting(younger_count);
}

// Moves 1 from one account to the next, until it is done. A step then tells what it has written.
static Task<TransactionOutcome> moves(Service& service, int client, int from, int to) {
  int attempts = 0;
  std::string written;
  const auto outcome =
      co_await subject::transact(service, [&](subject::Transaction& transaction) -> Task<Tried> {
        ++attempts;
        written.clear();
        for (const auto& [account, change] : {std::pair(from, -1), std::pair(to, 1)}) {
          const std::string key = "account" + std::to_string(account);
          const auto balance = co_await transaction.get(key);
          if (!balance.has_value()) co_return patina::unexpected(balance.error());
          const std::string before = balance->value_or("100");
          const std::string after = std::to_string(std::stoi(before) + change);
          transaction.put(key, after);
          written.append(", ").append(key).append(" ").append(before).append(" -> ").append(after);
        }
        co_return Tried();
      });
  const bool is_committed = outcome->kind == TransactionOutcome::committed;
  step("client " + std::to_string(client) + (is_committed ? " has committed" : " has given up") +
       " at attempt " + std::to_string(attempts) + written);
  co_return *outcome;
}

TEST_CASE(
    "4e.15 If many clients move money at once, each transfer happens once, and the sum stays the "
    "same",
    "[4e.15]") {
  step("12 clients move money between 4 accounts; every seventh answer is lost");
  MvccWorld world;
  world.wire.delay = 1ms;
  world.wire.on_request = [](const Request&, int number) {
    return number % 7 == 3 ? Wire::lose_answer : Wire::arrives;
  };
  std::vector<Task<TransactionOutcome>> clients;
  for (int i = 0; i < 12; ++i)
    clients.push_back(moves(world.wire, i + 1, i % 4, (i + 1 + i / 4) % 4));
  const auto outcomes = world.run(patina::join_all(std::move(clients)));
  step("every client must have committed, and the accounts must still add up to 400");
  for (const TransactionOutcome& outcome : outcomes)
    CHECK_ABOUT("client.progress", outcome.kind == TransactionOutcome::committed);
  int sum = 0;
  for (int i = 0; i < 4; ++i)
    sum += std::stoi(world.run(read(world.store, "account" + std::to_string(i))));
  CHECK(sum == 400);
  CHECK_ABOUT("client.cleans-up", world.locks() == 0);
}

TEST_CASE("4e.16 transact never repeats a transaction that may be committed", "[4e.16]") {
  step("transact writes x; every answer from the commit on is lost");
  TracedWorld world;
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

// A client locks its primary key, and is never heard of again.
static void lock_alone(MvccWorld& world, const std::string& key, std::uint64_t ttl_ms) {
  const Prewrite request{
      world.store.timestamp_now(), key, {{LockKind::put, key, "left"}}, ttl_ms, false};
  static_cast<void>(world.store.execute_now(request));
}

TEST_CASE(
    "4e.56 A lock does not expire after a long wait, nor with a short ttl, nor if a heartbeat is "
    "lost",
    "[4e.56]") {
  TracedWorld world;
  TransactionOptions options;
  options.ttl = 300ms;
  auto transaction = *world.run(subject::Transaction::begin(world.wire, options));
  transaction.put("a", "1");
  step(
      "a client with a ttl of 300 ms waits 1 s for the lock of a younger one; then its commits are "
      "lost until 3 s, and so is the first heartbeat after 2 s");
  lock_alone(world, "a", 1000);
  bool is_lost = false;
  int beats_in_five_ttls = 0;
  world.wire.on_request = [&](const Request& request, int) {
    const bool is_beat = std::holds_alternative<Heartbeat>(request);
    if (is_beat && world.now() >= 1500ms) ++beats_in_five_ttls;
    if (is_beat && world.now() > 2s && !std::exchange(is_lost, true)) return Wire::lose_request;
    return std::holds_alternative<Commit>(request) && world.now() < 3s ? Wire::lose_request
                                                                       : Wire::arrives;
  };
  auto committing = world.executor.spawn(transaction.commit());
  while (world.now() < 3s) {
    world.run(patina::sleep_for(10ms));
    const CheckStatus question{"a", transaction.start(), {}, world.store.timestamp_now(), false};
    const bool is_expired =
        world.run(ask(world.store, question))->state == CheckStatus::State::rolled_back;
    check(!is_expired, "the lock is alive at " + std::to_string(world.now().count()) + " ms");
    if (is_expired) break;
  }
  CHECK(world.run(std::move(committing)).kind == TransactionOutcome::committed);
  step("three heartbeats are due in each ttl, so about 15 from 1500 ms to 3 s");
  CHECK(beats_in_five_ttls >= 13);
}

TEST_CASE(
    "4e.57 A writer gives way to an older transaction only while that one is alive, and names its "
    "key",
    "[4e.57]") {
  TracedWorld world;
  lock_alone(world, "b", 1000);
  auto transaction = *world.run(subject::Transaction::begin(world.wire));
  lock_alone(world, "a", 1000);
  for (const char* const key : {"0", "a", "b"}) transaction.put(key, "1");
  step("write 0, a and b; a younger transaction has locked a, and an older one b");
  const TransactionOutcome outcome = world.run(transaction.commit());
  REQUIRE(outcome.kind == TransactionOutcome::conflict);
  CHECK(outcome.key == "b");
  step_about("client.dead", "both locks expire; a new transaction writes b");
  world.run(patina::sleep_for(2s));
  CHECK(world.run(put(world.wire, "b", "2")).kind == TransactionOutcome::committed);
}
