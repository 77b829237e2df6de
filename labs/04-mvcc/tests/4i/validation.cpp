// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: how Serializable answers single requests of a transaction that reads key "a" and writes key
// "w".
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_serializable.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

namespace {

using Outcome = Commit::Outcome;

struct ValidationWorld : TracedWorld {
  subject::Serializable service{wire};
  const Timestamp older = store.timestamp_now();
  Timestamp start = store.timestamp_now();

  void get(const std::string& key) {
    step("the transaction reads " + key);
    REQUIRE(run(ask(service, Get{key, start, {}})).has_value());
  }

  Prewrite::Answer prewrite(bool is_whole = false) {
    step("the transaction prewrites w");
    return run(ask(service, Prewrite{start, "w", {{LockKind::put, "w", "1"}}, 60'000, is_whole}))
        .value();
  }

  Commit request() { return {start, store.timestamp_now(), {"w"}}; }

  Outcome commit() {
    step("the transaction commits");
    return run(ask(service, request())).value().outcome;
  }

  void change(const std::string& key) {
    step("another transaction commits a put of " + mvcc::printable(key));
    const Timestamp other = store.timestamp_now();
    static_cast<void>(
        store.execute_now(Prewrite{other, key, {{LockKind::put, key, to_string(other)}}, 0, true}));
  }

  // Another transaction locks key "a", but has not locked its primary key "p" yet. To skip the lock
  // on "a", a reader would have to raise min_commit in the lock on "p". That lock does not exist,
  // so no reader can skip the lock on "a".
  void lock_a(Timestamp other, std::uint64_t ttl_ms = 2000) {
    step(std::string(other < start ? "an older" : "a younger") + " transaction locks a for " +
         std::to_string(ttl_ms) + " ms, but not yet its primary key p");
    static_cast<void>(
        store.execute_now(Prewrite{other, "p", {{LockKind::put, "a", "9"}}, ttl_ms, false}));
  }
};

}  // namespace

TEST_CASE("4i.19 A read of a missing key counts as a read of this key, and of no other",
          "[4i.19]") {
  const auto outcome = [](const std::string& changed) {
    ValidationWorld world;
    world.wire.is_divided = false;
    for (const char* const key : {"0", "a", "z"}) world.get(key);
    world.change(changed);
    // An empty answer means that the Prewrite was not committed in one phase.
    REQUIRE_ABOUT("serial.no-skew", world.prewrite(true) == Prewrite::Answer{});
    return world.commit();
  };
  for (const char* const key : {"0", "a", "z"}) CHECK(outcome(key) == Outcome::rolled_back);
  CHECK_ABOUT("serial.no-false-alarm", outcome(std::string("a\0", 2)) == Outcome::committed);
}

// A page that has exactly `limit` rows, and says that no more follow, has shown its whole range.
static void check_full_last_page(bool is_backward) {
  ValidationWorld world;
  world.change("c");
  world.start = world.store.timestamp_now();
  step(std::string("the transaction scans [b, e) with limit 1") +
       (is_backward ? ", backwards" : ""));
  const Scan scan{"b", "e", world.start, 1, is_backward, {}};
  if (world.run(ask(world.service, scan)).value().has_more) return;  // task 4b allows this answer
  world.change(is_backward ? "b" : "d");
  world.prewrite();
  CHECK(world.commit() == Outcome::rolled_back);
}

TEST_CASE("4i.20 A scan that has shown all its rows has read its whole range, and nothing else",
          "[4i.20]") {
  const auto outcome = [](bool is_backward, const std::string& changed) {
    ValidationWorld world;
    world.change("c");
    world.start = world.store.timestamp_now();
    step(is_backward ? "the transaction scans [b, e) backwards" : "the transaction scans [b, e)");
    REQUIRE(
        world.run(ask(world.service, Scan{"b", "e", world.start, 9, is_backward, {}})).has_value());
    world.change(changed);
    world.prewrite();
    return world.commit();
  };
  CHECK(outcome(true, "b") == Outcome::rolled_back);
  CHECK(outcome(false, "d") == Outcome::rolled_back);
  CHECK_ABOUT("serial.no-false-alarm", outcome(true, "a") == Outcome::committed);
  CHECK_ABOUT("serial.no-false-alarm", outcome(false, "e") == Outcome::committed);
  for (const bool is_backward : {false, true}) check_full_last_page(is_backward);
}

TEST_CASE("4i.21 Each Commit is checked anew, against the reads of its own transaction",
          "[4i.21]") {
  ValidationWorld world;
  world.get("a");
  world.prewrite();
  step("a reader passes the lock on w, so a first Commit is too early");
  const Commit early = world.request();
  const Timestamp reader = world.store.timestamp_now();
  static_cast<void>(world.store.execute_now(CheckStatus{"w", world.start, reader, reader, false}));
  CHECK(world.run(ask(world.service, early)).value().outcome == Outcome::too_early);
  world.change("a");
  REQUIRE(world.commit() == Outcome::rolled_back);
  CHECK_ABOUT("serial.final", world.locks() == 0);
  for (const std::string changed : {"a", "b"}) {
    step("the next transaction begins, with the same service");
    world.start = world.store.timestamp_now();
    world.get("b");
    world.change(changed);
    world.prewrite();
    if (changed == "a") CHECK_ABOUT("serial.no-false-alarm", world.commit() == Outcome::committed);
    if (changed == "b") CHECK(world.commit() == Outcome::rolled_back);
  }
}

TEST_CASE("4i.22 If a lock stays in the way, the older transaction waits, and the younger fails",
          "[4i.22]") {
  for (const bool is_older : {true, false}) {
    ValidationWorld world;
    world.get("a");
    world.lock_a(is_older ? world.older : world.store.timestamp_now());
    world.prewrite();
    CHECK(world.commit() == (is_older ? Outcome::rolled_back : Outcome::committed));
    if (!is_older) CHECK_ABOUT("serial.in-doubt", world.now().count() >= 2000);
  }
  // Whether to wait is decided anew for each lock: a transaction that has waited still gives way.
  ValidationWorld world;
  world.get("a");
  const Timestamp younger = world.store.timestamp_now();
  world.lock_a(younger);
  world.prewrite();
  step("the transaction commits; after 500 ms the younger one rolls back");
  auto committing = world.executor.spawn(ask(world.service, world.request()));
  world.run(patina::sleep_for(500ms));
  REQUIRE(world.store.execute_now(Rollback{younger, {"a"}}).has_value());
  world.lock_a(world.older, 30'000);
  const auto answer = world.run(std::move(committing));
  CHECK(answer.value().outcome == Outcome::rolled_back);
  CHECK(world.now() < 5s);
}

// Permission to skip a lock is valid only for one read timestamp. The lock's transaction may still
// commit before a later timestamp, such as this transaction's commit timestamp.
static void check_passed_lock(const std::string& passed_by) {
  step("in an empty store, an older transaction locks p and a");
  ValidationWorld world;
  const auto serve = [&](const Request& request) {
    REQUIRE(world.store.execute_now(request).has_value());
  };
  serve(Prewrite{world.older, "p", {{LockKind::put, "p", "9"}, {LockKind::put, "a", "9"}}, 2000});
  step("the transaction makes it commit later, and reads a past its lock");
  serve(CheckStatus{"p", world.older, world.start, world.start});
  Request reading = Get{"a", world.start, {world.older}};
  if (passed_by == "Scan") reading = Scan{"a", "b", world.start, 9, false, {world.older}};
  REQUIRE(world.run(world.service.call(reading)).has_value());
  world.prewrite();
  if (passed_by == "Commit") {
    step("a first Commit passes that lock too, but is too early for a reader of w");
    const Commit early = world.request();
    const Timestamp reader = world.store.timestamp_now();
    serve(CheckStatus{"w", world.start, reader, reader});
    REQUIRE(world.run(ask(world.service, early)).value().outcome == Outcome::too_early);
  }
  step("the older transaction commits p, and its lock on a stays");
  serve(Commit{world.older, world.store.timestamp_now(), {"p"}});
  CHECK(world.commit() == Outcome::rolled_back);
}

TEST_CASE("4i.23 A lock of a committed transaction is a change", "[4i.23]") {
  ValidationWorld world;
  world.get("a");
  const Timestamp other = world.store.timestamp_now();
  world.lock_a(other);
  step("that transaction commits p, and its lock on a stays");
  static_cast<void>(
      world.store.execute_now(Prewrite{other, "p", {{LockKind::put, "p", "9"}}, 2000, false}));
  static_cast<void>(world.store.execute_now(Commit{other, world.store.timestamp_now(), {"p"}}));
  world.prewrite();
  CHECK(world.commit() == Outcome::rolled_back);
  for (const char* const passed_by : {"Get", "Scan", "Commit"}) check_passed_lock(passed_by);
}

TEST_CASE("4i.24 A repeated Commit of a committed transaction is never answered with rolled_back",
          "[4i.24]") {
  ValidationWorld world;
  world.get("a");
  world.prewrite();
  const Commit request = world.request();
  step("the transaction commits");
  REQUIRE(world.run(ask(world.service, request)).value().outcome == Outcome::committed);
  world.lock_a(world.older);
  step("the same Commit is sent again");
  CHECK(world.run(ask(world.service, request)).value().outcome == Outcome::committed);
}

// Loses request number `lost` during the commit. Only the second of three keys that were read has
// changed, and the commit must resolve that key's lock to find out.
static void check_one_lost_request(int lost) {
  step("begin again, with an empty store");
  ValidationWorld world;
  for (const char* const key : {"0", "a", "b"}) world.get(key);
  step("another transaction locks p and a, and commits p");
  const Timestamp other = world.store.timestamp_now();
  const Prewrite locking{other, "p", {{LockKind::put, "p", "9"}, {LockKind::put, "a", "9"}}, 2000};
  REQUIRE(world.store.execute_now(locking).has_value());
  REQUIRE(world.store.execute_now(Commit{other, world.store.timestamp_now(), {"p"}}).has_value());
  world.prewrite();
  world.wire.on_request = [&](const Request&, int) {
    return lost-- == 0 ? Wire::lose_request : Wire::arrives;
  };
  step("commit; one request is lost, and after Unreachable the Commit is sent again");
  const Commit request = world.request();
  auto answer = world.run(ask(world.service, request));
  if (!answer.has_value()) answer = world.run(ask(world.service, request));
  REQUIRE(answer.has_value());
  REQUIRE_ABOUT("serial.no-skew", answer->outcome == Outcome::rolled_back);
}

TEST_CASE("4i.25 Without answers a Commit is not sent on, and no rollback is reported", "[4i.25]") {
  for (const bool is_rollback_lost : {false, true}) {
    ValidationWorld world;
    world.get("a");
    world.change("a");
    world.prewrite();
    world.wire.on_request = [=](const Request& request, int) {
      const bool is_read =
          std::holds_alternative<Get>(request) || std::holds_alternative<Scan>(request);
      const bool is_lost = is_rollback_lost ? std::holds_alternative<Rollback>(request) : is_read;
      return is_lost ? Wire::lose_request : Wire::arrives;
    };
    step(is_rollback_lost ? "commit; every Rollback is lost"
                          : "commit; every Get and Scan is lost");
    const auto answer = world.run(ask(world.service, world.request()));
    CHECK_ABOUT("serial.no-skew", world.wire.count<Commit>() == 0);
    if (is_rollback_lost) CHECK_FALSE(answer.has_value());
  }
  for (int lost = 0; lost < 7; ++lost) check_one_lost_request(lost);
}
