// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: a client that has to retry many times, while time passes and other clients keep working.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/restless.hpp>
#include <testkit/mvcc/subject.hpp>

#include <chrono>
#include <string>
#include <utility>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

namespace {

struct RetryWorld : TracedWorld {
  subject::Transaction begin() { return run(subject::Transaction::begin(wire)).value(); }

  // Another transaction locks `key`, and its own primary key, which is "z" followed by `key`.
  Timestamp lock_by_other(const std::string& key) {
    step("another transaction locks " + key + " and its primary key, for 1 s");
    Prewrite request{store.timestamp_now(), "z" + key, {}, 1000, false};
    request.mutations = {{LockKind::put, key, "1"}, {LockKind::put, request.primary, "1"}};
    REQUIRE(store.execute_now(request).has_value());
    return request.start;
  }

  void commit_rows(int count) {
    step("the store has " + std::to_string(count) + " rows");
    wire.is_traced = false;
    Prewrite request{store.timestamp_now(), "0", {}, 1000, true};
    for (int i = 0; i < count; ++i)
      request.mutations.push_back({LockKind::put, std::to_string(i), "1"});
    REQUIRE(store.execute_now(request).has_value());
  }
};

}  // namespace

TEST_CASE("4e.63 A reader passes all live transactions, also if it meets them one by one",
          "[4e.63]") {
  RetryWorld world;
  world.lock_by_other("a");
  world.lock_by_other("b");
  subject::Transaction reader = world.begin();
  world.wire.on_request = [](const Request&, int requests_sent) {
    REQUIRE(requests_sent < 20);
    return Wire::arrives;
  };
  step("get a");
  CHECK_FALSE(world.run(reader.get("a")).value().has_value());
  step("scan a and b: one request has to pass both transactions");
  CHECK(world.run(reader.scan(Range("a", "c"))).value().empty());
}

TEST_CASE("4e.64 A writer goes on waiting for a younger lock that heartbeats prolong", "[4e.64]") {
  RetryWorld world;
  subject::Transaction writer = world.begin();
  writer.put("a", "2");
  const Timestamp younger = world.lock_by_other("a");
  step("commit a; heartbeats prolong the other transaction again and again, up to 4 s");
  auto committing = world.executor.spawn(restless(writer.commit()));
  for (std::uint64_t ttl_ms = 1500; ttl_ms <= 4000; ttl_ms += 500) {
    world.run(patina::sleep_for(500ms));
    const Heartbeat beat{"za", younger, ttl_ms};
    REQUIRE_ABOUT("client.alive", world.run(ask(world.store, beat)).value().ttl_ms == ttl_ms);
    REQUIRE_FALSE(committing.is_finished());
  }
  step_about("client.dead", "the heartbeats end, and the lock expires");
  world.run(patina::sleep_for(2s));
  REQUIRE(committing.is_finished());
  const TransactionOutcome outcome = world.run(std::move(committing));
  CHECK(outcome.kind == TransactionOutcome::committed);
}

TEST_CASE("4e.65 Each request has the whole patience, however old its transaction is", "[4e.65]") {
  RetryWorld world;
  world.commit_rows(1000);
  subject::Transaction reader = world.begin();
  step("scan with 10 s of patience; a request takes 3 s, and every other one is lost");
  world.wire.delay = 3s;
  world.wire.on_request = [](const Request&, int number) {
    return number % 2 == 0 ? Wire::lose_request : Wire::arrives;
  };
  CHECK(world.run(reader.scan(Range())).has_value());
  step("then get a key in the same way");
  CHECK(world.run(reader.get("a")).has_value());
  step_about("client.unreachable", "scan again; all requests after the first one are lost");
  world.wire.on_request = [is_first = true](const Request&, int) mutable {
    return std::exchange(is_first, false) ? Wire::arrives : Wire::lose_request;
  };
  const auto rows = world.run(reader.scan(Range()));
  check(!rows.has_value() || rows->size() == 1000, "a scan gives all rows, or Unreachable");
}

TEST_CASE("4e.66 The time that lost requests take counts towards the patience", "[4e.66]") {
  RetryWorld world;
  subject::Transaction reader = world.begin();
  step("get with 10 s of patience; every request is lost, which takes 1 s to notice");
  world.wire.delay = 1s;
  world.wire.on_request = [](const Request&, int) { return Wire::lose_request; };
  const auto reading = world.executor.spawn(restless(reader.get("a")));
  world.run(patina::sleep_for(8s));
  step("after 8 s it still tries");
  CHECK_FALSE(reading.is_finished());
  world.run(patina::sleep_for(17s));
  step("after 25 s it has given up");
  CHECK(reading.is_finished());
}

TEST_CASE("4e.67 A scan with a small limit does not read its whole range", "[4e.67]") {
  RetryWorld world;
  world.commit_rows(1000);
  subject::Transaction reader = world.begin();
  step("scan the first ten rows, and then the last ten");
  for (const bool is_backward : {false, true})
    CHECK(world.run(reader.scan(Range("", {}, 10, is_backward))).value().size() == 10);
  CHECK(world.wire.count<Scan>() <= 2);
}

TEST_CASE("4e.68 A Prewrite that is sent again does not arrive with an expired ttl", "[4e.68]") {
  RetryWorld world;
  TransactionOptions options;
  options.ttl = 300ms;
  auto writer = world.run(subject::Transaction::begin(world.wire, options)).value();
  writer.put("a", "1");
  step("commit with a ttl of 300 ms; every Prewrite of the first second is lost");
  std::chrono::milliseconds ttl_left = 0ms;  // in the Prewrite that arrives
  world.wire.on_request = [&](const Request& request, int) {
    const auto* const prewrite = std::get_if<Prewrite>(&request);
    if (prewrite == nullptr) return Wire::arrives;
    ttl_left = std::chrono::milliseconds(prewrite->ttl_ms) - world.now();
    return world.now() < 1s ? Wire::lose_request : Wire::arrives;
  };
  const TransactionOutcome outcome = world.run(writer.commit());
  CHECK(outcome.kind == TransactionOutcome::committed);
  step("the ttl counts from the transaction's start, so the last Prewrite needs a new one");
  CHECK(ttl_left.count() > 0);
}
