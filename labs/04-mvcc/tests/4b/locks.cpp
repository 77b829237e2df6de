// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: which locks are in the way of a read.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

TEST_CASE(
    "4b.08 A lock blocks a read if its transaction may commit at or before the read's timestamp",
    "[4b.08]") {
  struct Row {
    std::uint64_t start, min_commit, at;
    bool is_blocked;
  };
  const std::vector<Row> rows = {
      {30, 31, 10, false}, {30, 31, 29, false}, {30, 31, 30, false}, {30, 31, 31, true},
      {30, 31, 40, true},  {30, 51, 40, false}, {30, 51, 50, false}, {30, 51, 51, true},
  };
  for (const Row& row : rows) {
    step("transaction " + std::to_string(row.start) + " has locked the key, and commits at " +
         std::to_string(row.min_commit) + " or later: it " +
         (row.is_blocked ? "blocks" : "does not block") + " a read at " + std::to_string(row.at));
    Table table("b put 2@4 old");
    const Lock lock{LockKind::put, "a", Timestamp{row.start}, 1000, Timestamp{row.min_commit}, "x"};
    table.add_lock("b", lock);
    const Get::Answer answer = read(*table.view(), Get{"b", Timestamp{row.at}, {}});
    CHECK(answer.blocker.has_value() == row.is_blocked);
    if (row.is_blocked) CHECK(answer.blocker == Blocker{"b", lock});
    if (!row.is_blocked) CHECK_ABOUT("mvcc.snapshot-read", answer.value == "old");
  }
}

TEST_CASE("4b.09 A lock of an erase blocks reads like a lock of a put", "[4b.09]") {
  const Table table("b put 2@4 old; b lock erase 10");
  step("read at a timestamp after the lock's start");
  const Get::Answer answer = read(*table.view(), Get{"b", Timestamp{20}, {}});
  REQUIRE(answer.blocker.has_value());
  CHECK(answer.blocker->lock.kind == LockKind::erase);
  step("read at a timestamp before the lock's start");
  CHECK(read(*table.view(), Get{"b", Timestamp{9}, {}}).value == "old");
}

TEST_CASE("4b.10 A read ignores the locks of transactions that its request names", "[4b.10]") {
  const Table table("b put 2@4 old; b lock put 10 x");
  step("the request names other transactions");
  CHECK(read(*table.view(), Get{"b", Timestamp{20}, {Timestamp{8}, Timestamp{12}}}).blocker);
  step("the request names the lock's transaction");
  const Get knowing{"b", Timestamp{20}, {Timestamp{8}, Timestamp{10}}};
  CHECK_FALSE(read(*table.view(), knowing).blocker);
  CHECK(read(*table.view(), knowing).value == "old");
}

TEST_CASE("4b.11 A read at `newest` ignores the lock on a primary key, and no other lock",
          "[4b.11]") {
  const Table table("a put 2@4 old; a lock put 10 x; b put 2@4 old; b lock put 10 x");
  step("the primary key is still locked: the transaction is not committed");
  const Get::Answer primary = read(*table.view(), Get{"a", newest, {}});
  CHECK_FALSE(primary.blocker.has_value());
  CHECK(primary.value == "old");
  step(
      "the lock on the other key blocks the read, because its transaction may be committed "
      "already");
  CHECK(read(*table.view(), Get{"b", newest, {}}).blocker.has_value());
  step("both locks block a read at any other timestamp");
  CHECK(read(*table.view(), Get{"a", Timestamp{100}, {}}).blocker.has_value());
  CHECK(read(*table.view(), Get{"b", Timestamp{100}, {}}).blocker.has_value());
}

TEST_CASE("4b.22 A lock also blocks reads of a key that has no value yet", "[4b.22]") {
  const Table table("b lock put 10 x; c lock put 10 y; c rollback 8; d lock put 10 z; d erase 2@4");
  for (const std::string key : {"b", "c", "d"}) {
    step("read " + key + " at a timestamp after the lock's start");
    CHECK(read(*table.view(), Get{key, Timestamp{20}, {}}).blocker.has_value());
    step("read at a timestamp before the lock's start");
    CHECK(read(*table.view(), Get{key, Timestamp{9}, {}}) == Get::Answer{});
  }
}

TEST_CASE("4b.31 A transaction in `passes` is ignored wherever it is in the list, also at `newest`",
          "[4b.31]") {
  const Table table("b put 2@4 old; b lock put 10 x");
  const std::vector<Timestamp> passes = {Timestamp{14}, Timestamp{10}, Timestamp{12}, Timestamp{8}};
  for (const Timestamp at : {Timestamp{20}, newest}) {
    step("b is locked by 10; read at " + testkit::mvcc::in_full(at) +
         ", and pass 14, 10, 12 and 8");
    CHECK(read(*table.view(), Get{"b", at, passes}) == Get::Answer{"old", {}});
  }
}

TEST_CASE("4b.33 A lock or record that can't be decoded stops the program", "[4b.33]") {
  using patina::storage::Family;
  for (const bool is_lock : {true, false}) {
    Table table("a put 2@4 old");
    const Get get{"a", Timestamp{10}, {}};
    REQUIRE_ABOUT("mvcc.snapshot-read", read(*table.view(), get).value == "old");
    patina::storage::Batch batch;
    batch.put(is_lock ? Family::lock : Family::write,
              is_lock ? encode_key("a") : encode_version("a", Timestamp{8}), "");
    table.write(batch);
    step(is_lock ? "get a, whose lock has no bytes" : "get a, whose newest record has no bytes");
    const auto death = testkit::death_of([&] { static_cast<void>(read(*table.view(), get)); });
    CHECK(death.how != testkit::Death::How::returned);
    for (const bool is_backward : {false, true}) {
      step(is_backward ? "scan the same rows backwards" : "scan the same rows");
      const Scan all{"", std::nullopt, get.at, 9, is_backward, {}};
      const auto of_scan = testkit::death_of([&] { static_cast<void>(read(*table.view(), all)); });
      CHECK(of_scan.how != testkit::Death::How::returned);
    }
    if (is_lock) continue;
    step("ask for the records of a since 0");
    const auto of_list = testkit::death_of([&] { versions_since(*table.view(), "a", {}); });
    CHECK(of_list.how != testkit::Death::How::returned);
  }
}
