// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what a transaction costs, counted in requests and timestamps. Each is a round trip.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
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
    TracedWorld world;
    CHECK_ABOUT("client.progress", world.run(put_many(world.wire, keys, nullptr)).kind ==
                                       TransactionOutcome::committed);
    CHECK(world.wire.requests().size() <= 4);
    CHECK(world.wire.timestamps() <= 2);
    CHECK_ABOUT("client.cleans-up", world.locks() == 0);
  }
}

TEST_CASE("4e.35 A transaction that only reads costs its reads, and nothing to commit", "[4e.35]") {
  step("read one key");
  TracedWorld world;
  world.run(put_many(world.store, 1000, nullptr));
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  CHECK_ABOUT("client.snapshot", world.run(reader.get("k7")).value() == "1");
  CHECK(world.wire.requests().size() == 1);
  step("a thousand rows");
  CHECK_ABOUT("client.snapshot", world.run(reader.scan(Range()))->size() == 1000);
  CHECK(world.wire.requests().size() <= 6);
  const auto asked = world.wire.requests().size();
  step("the client thinks for an hour, and commits");
  world.run(patina::sleep_for(1h));
  CHECK_ABOUT("client.progress", world.run(reader.commit()).kind == TransactionOutcome::committed);
  CHECK(world.wire.requests().size() == asked);
  CHECK(world.wire.timestamps() == 1);
}

TEST_CASE(
    "4e.36 If a commit can finish in the background, the client has its outcome after two requests",
    "[4e.36]") {
  TracedWorld world;
  world.wire.delay = 10ms;
  const auto outcome = world.run(put_many(world.wire, 10, &world.executor));
  CHECK_ABOUT("client.progress", outcome.kind == TransactionOutcome::committed);
  CHECK(world.now() < 30ms);
  step("let the background go on");
  world.run(patina::sleep_for(1s));
  CHECK_ABOUT("client.cleans-up", world.locks() == 0);
}

// Lets another transaction commit x, so that a running transaction that writes x has a conflict.
static void overwrite_x(MvccWorld& world) {
  step("somebody else writes x meanwhile");
  const Prewrite theirs{world.store.timestamp_now(), "x", {{LockKind::put, "x", "1"}}, 0, true};
  static_cast<void>(world.store.execute_now(Request(theirs)));
}

TEST_CASE("4e.37 transact gives up if no answer comes, and if there is always a conflict",
          "[4e.37]") {
  TracedWorld world;
  int runs = 0;
  const auto body = [&](subject::Transaction& transaction) -> Task<Result<void, Unreachable>> {
    ++runs;
    transaction.put("x", "mine");
    overwrite_x(world);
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

TEST_CASE("4e.54 transact commits nothing if its body gives Unreachable", "[4e.54]") {
  for (const int conflicts : {0, 1}) {
    TracedWorld world;
    int runs = 0;
    int prewrites_before = 0;
    const auto body = [&](subject::Transaction& transaction) -> Task<Result<void, Unreachable>> {
      transaction.put("x", "half");
      if (++runs <= conflicts) {
        overwrite_x(world);
        co_return Result<void, Unreachable>();
      }
      prewrites_before = world.wire.count<Prewrite>();
      const Unreachable silence{"the body got no answer"};
      co_return patina::unexpected(silence);
    };
    step(conflicts == 0 ? "the body writes x, and then gives Unreachable"
                        : "the same, but only in the second run, after a conflict");
    CHECK_FALSE(world.run(subject::transact(world.wire, body)).has_value());
    CHECK(world.wire.count<Prewrite>() == prewrites_before);
  }
}

static void check_options(std::chrono::seconds patience, int conflicts) {
  step("the patience is " + std::to_string(patience.count()) + " s; commits are lost for " +
       (patience == 2s ? "8 s" : "20 s") + (conflicts > 0 ? "; the first run has a conflict" : ""));
  TracedWorld world;
  int runs = 0;
  const auto body = [&](subject::Transaction& transaction) -> Task<Result<void, Unreachable>> {
    transaction.put("x", "1");
    if (++runs <= conflicts) overwrite_x(world);
    co_return Result<void, Unreachable>();
  };
  world.wire.on_request = [&](const Request& request, int) {
    const bool is_cut = world.now() < (patience == 2s ? 8s : 20s);
    return is_cut && std::holds_alternative<Commit>(request) ? Wire::lose_request : Wire::arrives;
  };
  TransactionOptions options;
  options.patience = patience;
  const auto outcome = world.run(subject::transact(world.wire, body, options)).value();
  CHECK(outcome.kind ==
        (patience == 2s ? TransactionOutcome::undetermined : TransactionOutcome::committed));
}

TEST_CASE("4e.55 A transaction of transact waits for an answer as long as its options say",
          "[4e.55]") {
  for (const int conflicts : {0, 1})
    for (const std::chrono::seconds patience : {2s, 30s}) check_options(patience, conflicts);
}

TEST_CASE("4e.58 A commit takes a new timestamp each time that it is too early", "[4e.58]") {
  TracedWorld world;
  Timestamp reader;
  world.wire.on_request = [&, reads = 0](const Request& request, int) mutable {
    const auto* const commit = std::get_if<Commit>(&request);
    if (commit == nullptr || ++reads > 5) return Wire::arrives;
    reader = world.store.timestamp_now();
    static_cast<void>(
        world.store.execute_now(CheckStatus{"k0", commit->start, reader, reader, false}));
    return Wire::arrives;
  };
  step("just before each of the first five commits, a new reader passes the lock");
  const TransactionOutcome outcome = world.run(put_many(world.wire, 1, nullptr));
  REQUIRE(outcome.kind == TransactionOutcome::committed);
  CHECK_ABOUT("client.readers-pass", outcome.at > reader);
}

TEST_CASE("4e.59 A client that can't find out about a lock neither reads past it nor commits",
          "[4e.59]") {
  TracedWorld world;
  const Prewrite theirs{world.store.timestamp_now(), "k1", {{LockKind::put, "k1", "x"}}, 0, false};
  static_cast<void>(world.store.execute_now(theirs));
  world.wire.on_request = [](const Request& request, int) {
    return std::holds_alternative<CheckStatus>(request) ? Wire::lose_request : Wire::arrives;
  };
  step("another client has locked k1, and every CheckStatus is lost; write k0 and k1");
  CHECK(world.run(put_many(world.wire, 2, nullptr)).kind != TransactionOutcome::committed);
  step_about("client.unreachable", "read k1");
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  CHECK_FALSE(world.run(reader.get("k1")).has_value());
}
