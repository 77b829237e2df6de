// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what a transaction costs, counted in requests and timestamps. Each is a round trip.
#include <testkit/catch.hpp>

#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_transact.hpp>

#include <chrono>
#include <string>
#include <variant>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Result;
using patina::Task;

static Task<TransactionOutcome> put_many(Service& service, int keys, patina::Executor* background) {
  TransactionOptions options;
  options.background = background;
  auto transaction = co_await subject::Transaction::begin(service, options);
  for (int i = 0; i < keys; ++i) transaction->put("k" + std::to_string(i), "1");
  co_return co_await transaction->commit();
}

TEST_CASE("4e.34 A commit takes four requests and two timestamps, however many keys it has",
          "[4e.34]") {
  for (const int keys : {2, 200}) {
    step(std::to_string(keys) + " keys, each in a place of its own");
    MvccWorld world;
    CHECK(world.run(put_many(world.wire, keys, nullptr)).kind == TransactionOutcome::committed);
    CHECK(world.wire.requests().size() <= 4);
    CHECK(world.wire.timestamps() <= 2);
    CHECK(world.locks() == 0);
  }
}

TEST_CASE("4e.35 A transaction that only reads costs its reads, and nothing to commit", "[4e.35]") {
  MvccWorld world;
  world.run(put_many(world.store, 1000, nullptr));
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  CHECK(world.run(reader.get("k7")) == "1");
  CHECK(world.wire.requests().size() == 1);
  step("a thousand rows");
  CHECK(world.run(reader.scan(Range()))->size() == 1000);
  CHECK(world.wire.requests().size() <= 6);
  const auto asked = world.wire.requests().size();
  step("the client thinks for an hour, and commits");
  world.run(patina::sleep_for(1h));
  CHECK(world.run(reader.commit()).kind == TransactionOutcome::committed);
  CHECK(world.wire.requests().size() == asked);
  CHECK(world.wire.timestamps() == 1);
}

TEST_CASE(
    "4e.36 If a commit can finish in the background, the client has its outcome after two requests",
    "[4e.36]") {
  MvccWorld world;
  world.wire.delay = 10ms;
  const auto outcome = world.run(put_many(world.wire, 10, &world.executor));
  CHECK(outcome.kind == TransactionOutcome::committed);
  CHECK(world.now() < 30ms);
  step("let the background go on");
  world.run(patina::sleep_for(1s));
  CHECK(world.locks() == 0);
}

TEST_CASE("4e.37 transact gives up if no answer comes, and if there is always a conflict",
          "[4e.37]") {
  MvccWorld world;
  int runs = 0;
  const auto body = [&](subject::Transaction& transaction) -> Task<Result<void, Unreachable>> {
    ++runs;
    transaction.put("x", "mine");
    step("somebody else writes x meanwhile");
    const Prewrite theirs{world.store.timestamp_now(), "x", {{LockKind::put, "x", "1"}}, 0, true};
    static_cast<void>(world.store.execute_now(Request(theirs)));
    co_return Result<void, Unreachable>();
  };
  const auto outcome = world.run(subject::transact(world.wire, body));
  CHECK(outcome->kind == TransactionOutcome::conflict);
  CHECK(runs > 5);
  CHECK(runs < 500);
  step("nobody gives timestamps any more");
  runs = 0;
  world.wire.is_cut = true;
  CHECK_FALSE(world.run(subject::transact(world.wire, body)).has_value());
  CHECK(runs == 0);
}
