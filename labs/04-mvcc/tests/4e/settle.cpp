// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what a client does about locks, and what it must not do.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/transactions.hpp>

#include <chrono>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

// A client locks these keys, the first one is primary, and is never heard of again.
static Timestamp leave_locks(MvccWorld& world, const std::vector<std::string>& keys,
                             std::uint64_t ttl_ms = 1000) {
  Prewrite request{world.store.timestamp_now(), keys.front(), {}, ttl_ms, false};
  for (const std::string& key : keys) request.mutations.push_back({LockKind::put, key, "left"});
  static_cast<void>(world.store.execute_now(Request(request)));
  return request.start;
}

TEST_CASE("4e.17 A reader that meets many locks of one transaction asks about it once", "[4e.17]") {
  TracedWorld world;
  std::vector<std::string> keys;
  for (int i = 100; i < 200; ++i) keys.push_back("k" + std::to_string(i));
  leave_locks(world, keys);
  world.run(patina::sleep_for(1min));
  step("scan the hundred keys");
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  const auto rows = world.run(reader.scan(Range()));
  CHECK_ABOUT("client.atomic", rows->empty());
  CHECK(world.wire.count<CheckStatus>() == 1);
  CHECK(world.wire.requests().size() <= 5);
}

TEST_CASE(
    "4e.18 A lock whose time to live is over is still committed if its transaction was committed",
    "[4e.18]") {
  step("a client locks a and b");
  TracedWorld world;
  const Timestamp start = leave_locks(world, {"a", "b"});
  step("the client commits its primary key, and dies");
  static_cast<void>(world.store.execute_now(Commit{start, world.store.timestamp_now(), {"a"}}));
  world.run(patina::sleep_for(1min));
  CHECK(world.run(read_all(world.wire, {"b"})) == "left");
  CHECK(world.locks() == 0);
}

TEST_CASE(
    "4e.19 A writer waits for a dead client's lock until the lock's time to live is over, and no "
    "longer",
    "[4e.19]") {
  step("a younger transaction locks a for 2000 ms, and dies; an older one writes a");
  TracedWorld world;
  subject::Transaction older = *world.run(subject::Transaction::begin(world.wire));
  leave_locks(world, {"a"}, 2000);
  const auto begun = world.now();
  older.put("a", "mine");
  CHECK(world.run(older.commit()).kind == TransactionOutcome::committed);
  CHECK_ABOUT("client.alive", world.now() - begun >= 2000ms);
  CHECK(world.now() - begun < 2500ms);
}

TEST_CASE("4e.20 A transaction that can't lock all of its keys leaves no lock behind", "[4e.20]") {
  TracedWorld world;
  step("another client is at work on c");
  leave_locks(world, {"c"}, 60'000);
  CHECK_ABOUT("client.no-circle",
              world.run(put_all(world.wire, {"a", "b", "c", "d"}, "put")).kind ==
                  TransactionOutcome::conflict);
  CHECK(world.locks() == 1);
  CHECK(world.run(put_all(world.wire, {"a", "b", "d"}, "put")).kind ==
        TransactionOutcome::committed);
  CHECK(world.now() < 1s);
}

TEST_CASE("4e.32 A transaction whose locks readers have ignored commits later than these reads",
          "[4e.32]") {
  TracedWorld world;
  Timestamp reader;
  world.wire.on_request = [&](const Request& request, int) {
    const auto* const commit = std::get_if<Commit>(&request);
    if (commit == nullptr || reader != Timestamp()) return Wire::arrives;
    step("before the commit arrives, a client that began later reads, and ignores the lock");
    reader = world.store.timestamp_now();
    const CheckStatus pass{commit->keys.front(), commit->start, reader, reader, false};
    static_cast<void>(world.store.execute_now(Request(pass)));
    return Wire::arrives;
  };
  const TransactionOutcome outcome = world.run(put_all(world.wire, {"a", "b"}, "put"));
  REQUIRE(outcome.kind == TransactionOutcome::committed);
  CHECK(outcome.at > reader);
}

TEST_CASE(
    "4e.33 A client whose transaction was rolled back by others learns this, and changes nothing",
    "[4e.33]") {
  TracedWorld world;
  world.wire.on_request = [&](const Request& request, int) {
    if (const auto* const commit = std::get_if<Commit>(&request)) {
      step("the client was silent for too long, so another client rolls its transaction back");
      static_cast<void>(world.store.execute_now(Rollback{commit->start, commit->keys}));
    }
    return Wire::arrives;
  };
  CHECK(world.run(put_all(world.wire, {"a", "b"}, "put")).kind == TransactionOutcome::conflict);
  CHECK(world.run(read_all(world.store, {"a"})) == "-");
  CHECK(world.run(read_all(world.store, {"b"})) == "-");
  CHECK_ABOUT("client.cleans-up", world.locks() == 0);
}

TEST_CASE(
    "4e.40 A client that has locked a key, but not yet its primary key, does not count as dead",
    "[4e.40]") {
  TracedWorld world;
  const Prewrite primary{
      world.store.timestamp_now(), "a", {{LockKind::put, "a", "1"}}, 1000, false};
  Prewrite other = primary;
  other.mutations.front().key = "b";
  static_cast<void>(world.store.execute_now(Request(other)));
  step("another client wants to read b meanwhile");
  auto reader = world.executor.spawn(read_all(world.wire, {"b"}));
  world.run(patina::sleep_for(100ms));
  static_cast<void>(world.store.execute_now(Request(primary)));
  const Commit commit{primary.start, world.store.timestamp_now(), {"a"}};
  const auto answer = world.store.execute_now(Request(commit));
  CHECK(std::get<Commit::Answer>(*answer).outcome == Commit::Outcome::committed);
  CHECK_ABOUT("client.snapshot", world.run(std::move(reader)) == "-");
  CHECK(world.run(read_all(world.wire, {"a", "b"})) == "1 1");
}

TEST_CASE("4e.41 If a client died before it locked its primary key, its other locks are removed",
          "[4e.41]") {
  step("a client locks b, and dies before it has locked its primary key a; another one reads b");
  TracedWorld world;
  Prewrite other{world.store.timestamp_now(), "a", {{LockKind::put, "b", "1"}}, 1000, false};
  static_cast<void>(world.store.execute_now(Request(other)));
  CHECK(world.run(read_all(world.wire, {"b"})) == "-");
  CHECK(world.now() < 1500ms);
  CHECK(world.locks() == 0);
  step(
      "the client's request for the primary key arrives late, and finds that the key was rolled "
      "back");
  other.mutations.front().key = "a";
  const auto answer = world.store.execute_now(Request(other));
  CHECK(std::get<Prewrite::Answer>(*answer).conflict.has_value());
}
