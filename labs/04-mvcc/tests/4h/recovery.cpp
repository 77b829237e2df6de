// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h: how AsyncCommits answers single requests about a transaction whose primary key is "a".
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_async.hpp>
#include <testkit/sequences.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

namespace {

using State = CheckStatus::State;
using Keys = std::vector<std::string>;

struct RecoveryWorld : TracedWorld {
  subject::AsyncCommits client{wire, executor};
  const Timestamp start = store.timestamp_now();
  Keys secondaries = {"b", "c"};

  // Locks `key` for 1000 ms. Returns the lock's min_commit, which is later than that of every
  // earlier lock.
  Timestamp lock(const std::string& key, bool is_async = true) {
    step("the transaction locks " + key + (is_async ? "" : " with an ordinary lock"));
    static_cast<void>(store.execute_now(Get{key, store.timestamp_now(), {}}));
    const Prewrite part{start, "a",         {{LockKind::put, key, "1"}}, 1000,
                        false, secondaries, is_async ? newest : start};
    return run(ask(store, part)).value().min_commit.value_or(start);
  }

  CheckStatus question(Timestamp reader = {}, bool is_overdue = false) {
    return {"a", start, reader, store.timestamp_now(), is_overdue};
  }

  CheckStatus::Answer status(Timestamp reader = {}, bool is_overdue = false) {
    return run(ask(client, question(reader, is_overdue))).value();
  }

  // The transaction's status as stored in the primary key's rows, bypassing AsyncCommits.
  CheckStatus::Answer stored() { return run(ask(store, question())).value(); }

  Prewrite::Answer prewrite(bool is_whole) {
    const Prewrite request{
        start, "a", {{LockKind::put, "a", "1"}, {LockKind::put, "b", "1"}}, 1000, is_whole};
    return run(ask(client, request)).value();
  }
};

}  // namespace

// A transaction has keys_max keys, and `last` is the index of the one that it locks last.
static void check_widest_transaction(std::size_t last) {
  RecoveryWorld world;
  world.secondaries.clear();
  while (world.secondaries.size() + 1 < subject::AsyncCommits::keys_max)
    world.secondaries.push_back(numbered("k", 10 + world.secondaries.size()));
  const std::string& missing = world.secondaries.at(last);
  step("a new transaction has the keys a and k10 to k72, and locks all but " + missing);
  Prewrite most{world.start,       "a",   {{LockKind::put, "a", "1"}}, 1000, false,
                world.secondaries, newest};
  for (const std::string& key : world.secondaries)
    if (key != missing) most.mutations.push_back({LockKind::put, key, "1"});
  REQUIRE(world.store.execute_now(most).has_value());
  world.wire.is_traced = false;
  REQUIRE(world.status().state == State::live);
  const Timestamp latest = world.lock(missing);
  const CheckStatus::Answer answer = world.status();
  REQUIRE(answer.state == State::committed);
  CHECK(answer.commit == latest);
}

TEST_CASE(
    "4h.25 Others commit a transaction at the latest min_commit of all its locks, that of the "
    "primary key too",
    "[4h.25]") {
  for (const Keys& order : {Keys{"a", "c", "b"}, Keys{"b", "c", "a"}, Keys{"a"}}) {
    RecoveryWorld world;
    if (order.size() == 1) world.secondaries.clear();
    Timestamp latest;
    for (const std::string& key : order) latest = world.lock(key);
    step("a reader at exactly the latest min_commit asks for the status");
    const CheckStatus::Answer answer = world.status(latest);
    REQUIRE(answer.state == State::committed);
    CHECK(answer.commit == latest);
    step("look at the primary key: it is committed at the same timestamp");
    CHECK(world.stored().commit == latest);
  }
  for (const std::size_t last : {0, 16, 32, 62}) check_widest_transaction(last);
}

TEST_CASE(
    "4h.26 A missing key is rolled back when the lock on the primary key has expired, and not "
    "before",
    "[4h.26]") {
  RecoveryWorld world;
  world.lock("a");
  world.lock("b");
  step(
      "c is missing; a heartbeat prolongs the primary lock to 5000 ms; ask at 5000 ms, as a client "
      "that has met an overdue lock");
  static_cast<void>(world.store.execute_now(Heartbeat{"a", world.start, 5000}));
  world.run(patina::sleep_for(5000ms));
  REQUIRE(world.status({}, true).state == State::live);
  step("ask at 5001 ms");
  world.run(patina::sleep_for(1ms));
  CHECK(world.status().state == State::rolled_back);
  step("look at the primary key");
  CHECK(world.stored().state == State::rolled_back);
}

TEST_CASE("4h.27 If one lock is an ordinary one, the primary key decides as in two phases",
          "[4h.27]") {
  RecoveryWorld world;
  world.lock("a");
  world.lock("b", false);
  world.lock("c");
  step("a reader asks for the status: the transaction is live, and must commit after the read");
  const Timestamp reader = world.store.timestamp_now();
  const CheckStatus::Answer answer = world.status(reader);
  REQUIRE(answer.state == State::live);
  CHECK(answer.min_commit > reader);
  step("its client gives up");
  CHECK(world.run(ask(world.client, Rollback{world.start, {"a"}})).value().committed ==
        std::nullopt);
  CHECK(world.stored().state == State::rolled_back);
}

namespace {

enum class LastKey { locked, committed, missing, ordinary, rolled_back };

// Locks a and b, and leaves c in the state `last`. Returns the commit timestamp that follows from
// the three keys, or nothing if the transaction must be rolled back.
std::optional<Timestamp> leave_locks(RecoveryWorld& world, LastKey last) {
  step("a new transaction begins in an empty store");
  world.lock("a");
  world.lock("b");
  std::optional<Timestamp> commit;
  if (last == LastKey::locked || last == LastKey::committed) commit = world.lock("c");
  if (last == LastKey::ordinary) world.lock("c", false);
  if (last == LastKey::committed) {
    step("the lock on c becomes a record");
    REQUIRE(world.store.execute_now(Resolve{world.start, commit, {"c"}}).has_value());
  }
  if (last == LastKey::rolled_back) {
    step("c is rolled back");
    REQUIRE(world.store.execute_now(Rollback{world.start, {"c"}}).has_value());
  }
  return commit;
}

void check_recovery(LastKey last, bool gives_up, int lost, Wire::Fate fate) {
  RecoveryWorld world;
  const std::optional<Timestamp> commit = leave_locks(world, last);
  const State outcome = commit ? State::committed : State::rolled_back;
  world.wire.on_request = [=](const Request&, int sent) {
    return sent == lost ? fate : Wire::arrives;
  };
  const auto with_one_retry = [&](const Request& request) {
    auto answer = world.run(world.client.call(request));
    if (!answer.has_value()) answer = world.run(world.client.call(request));
    REQUIRE(answer.has_value());
    return *answer;
  };
  if (gives_up) {
    step("roll back, and repeat that if the answer is Unreachable");
    const auto told = std::get<Rollback::Answer>(with_one_retry(Rollback{world.start, {"a"}}));
    REQUIRE(told.committed == commit);
  } else {
    step("ask for the status after the time to live, and again if the answer is Unreachable");
    world.run(patina::sleep_for(2s));
    const auto told = std::get<CheckStatus::Answer>(with_one_retry(world.question({}, true)));
    REQUIRE(told.state == outcome);
    if (commit) REQUIRE(told.commit == *commit);
  }
  step("look at the primary key: it has the outcome that was told, and no lock any more");
  world.run(patina::sleep_for(500ms));
  REQUIRE(world.stored().state == outcome);
  if (commit) REQUIRE(world.stored().commit == *commit);
}

}  // namespace

TEST_CASE("4h.28 A Rollback or CheckStatus tells only the outcome of all keys, whatever gets lost",
          "[4h.28]") {
  RecoveryWorld world;
  world.lock("a");
  world.lock("c");
  const Timestamp latest = world.lock("b");
  const Rollback rollback{world.start, {"a"}};
  step_about("client.unreachable",
             "ask for the status, and roll back; the other keys give no answer");
  world.wire.on_request = [](const Request& request, int) {
    return std::holds_alternative<CheckSecondaries>(request) ? Wire::lose_request : Wire::arrives;
  };
  CHECK_FALSE(world.run(ask(world.client, world.question())).has_value());
  CHECK_FALSE(world.run(ask(world.client, rollback)).has_value());
  step("roll back again; now they answer");
  world.wire.on_request = nullptr;
  CHECK(world.run(ask(world.client, rollback)).value().committed == latest);
  check_cases(150, [](Dice& dice) {
    const auto last = static_cast<LastKey>(dice.below(5));
    const int lost = static_cast<int>(dice.below(4));
    const bool gives_up = dice.one_in(2);
    check_recovery(last, gives_up, lost, dice.one_in(2) ? Wire::lose_answer : Wire::lose_request);
  });
}

TEST_CASE(
    "4h.29 Only a whole Prewrite asks for an async commit, and only within its locks' time to live",
    "[4h.29]") {
  RecoveryWorld part;
  step("send a Prewrite that is not whole");
  CHECK(part.prewrite(false) == Prewrite::Answer{});
  RecoveryWorld late;
  step("somebody has read 1001 ms after the start; send a whole Prewrite with ttl_ms 1000");
  static_cast<void>(
      late.store.execute_now(Get{"b", make_timestamp(milliseconds_of(late.start) + 1001), {}}));
  CHECK(late.prewrite(true) == Prewrite::Answer{});
}

TEST_CASE(
    "4h.30 The primary lock names the other keys, and the records get the timestamp that the "
    "client was told",
    "[4h.30]") {
  RecoveryWorld world;
  step("send a whole Prewrite of a and b");
  const std::optional<Timestamp> committed = world.prewrite(true).committed;
  REQUIRE(committed.has_value());
  CHECK_ABOUT("async.status",
              std::get<Prewrite>(world.wire.requests().at(0)).secondaries == Keys{"b"});
  step("let the background go on, and look at the primary key");
  world.run(patina::sleep_for(500ms));
  CHECK(world.stored().commit == *committed);
}
