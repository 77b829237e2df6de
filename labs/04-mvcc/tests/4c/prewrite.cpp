// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: the first phase. The notation of the rows is that of testkit/mvcc/table.hpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/prewrite.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

// Transaction 20 puts "new" on each key; its primary key is a.
Prewrite request(const std::vector<std::string>& keys) {
  Prewrite request{Timestamp{20}, "a", {}, 1000, false};
  for (const std::string& key : keys) request.mutations.push_back({LockKind::put, key, "new"});
  return request;
}

Prewrite::Answer prewrite(Table& table, const Prewrite& request) {
  return table.apply(patina::mvcc::prewrite(*table.view(), request, Timestamp{}));
}

}  // namespace

TEST_CASE("4c.01 A prewrite locks its keys, and stores the new values with the locks", "[4c.01]") {
  Table table("a put 2@4 old; b put 2@4 old");
  step("transaction 20 puts a and c, and erases b");
  Prewrite asked = request({"a", "c"});
  asked.mutations.push_back({LockKind::erase, "b", ""});
  CHECK(prewrite(table, asked) == Prewrite::Answer{});
  CHECK(table.text() ==
        "a lock put 20 new; a put 2@4 old; b lock erase 20; b put 2@4 old; c lock put 20 new");
  step("look at the lock: primary key, time to live, and a min_commit after the start");
  const std::optional<Lock> lock = lock_on(*table.view(), "c");
  REQUIRE(lock.has_value());
  CHECK(lock->primary == "a");
  CHECK(lock->ttl_ms == 1000);
  CHECK(lock->min_commit > Timestamp{20});
  CHECK(lock->min_commit <= Timestamp{22});  // the next timestamp that a client may get
}

TEST_CASE("4c.02 A long value is stored in a row of its own", "[4c.02]") {
  for (const std::size_t size : {0u, 255u, 256u, 100000u}) {
    Table table;
    Prewrite asked = request({"a"});
    asked.mutations[0].value = std::string(size, 'x');
    step("prewrite a value of " + std::to_string(size) + " bytes");
    CHECK(prewrite(table, asked) == Prewrite::Answer{});
    const auto row =
        table.view()->get(testkit::mvcc::Family::data, encode_version("a", Timestamp{20}));
    CHECK(row.has_value() == (size > short_value_bytes_max));
    CHECK(lock_on(*table.view(), "a")->short_value.has_value() == !row.has_value());
    if (row) CHECK(row->size() == size);
  }
}

TEST_CASE("4c.03 Another transaction's lock blocks a prewrite", "[4c.03]") {
  for (const std::string other : {"a lock put 10 y of b", "a lock put 30 y", "a lock erase 10"}) {
    Table table(other);
    step("the key has this row: " + other);
    const Blocker holder{"a", *lock_on(*table.view(), "a")};
    const Prewrite::Answer answer = prewrite(table, request({"a"}));
    REQUIRE(answer.blockers.size() == 1);
    CHECK(answer.blockers[0] == holder);
    CHECK_FALSE(answer.committed.has_value());
    CHECK(table.text() == other);
  }
}

TEST_CASE("4c.04 A prewrite reports a conflict if others have committed to its key since the start",
          "[4c.04]") {
  struct Row {
    std::string rows;
    std::uint64_t with, committed;
  };
  const std::vector<Row> conflicts = {{"a put 22@24 y; a put 2@4 old", 22, 24},
                                      {"a erase 10@24", 10, 24},
                                      {"a rollback 30; a put 18@21 y", 18, 21}};
  for (const auto& [rows, with, committed] : conflicts) {
    Table table(rows);
    step("the key has these rows: " + rows);
    const Prewrite::Answer answer = prewrite(table, request({"a"}));
    const Prewrite::Conflict expected{"a", Timestamp{with}, Timestamp{committed}};
    CHECK(answer.conflict == expected);
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4c.05 Earlier commits of others, and their rollbacks, are no conflict", "[4c.05]") {
  for (const std::string rows : {"a put 10@18 y", "a erase 2@4", "a rollback 10", "a rollback 30",
                                 "a rollback 30; a rollback 22; a put 10@12 y"}) {
    Table table(rows);
    step("the key has these rows: " + rows);
    CHECK(prewrite(table, request({"a"})) == Prewrite::Answer{});
    CHECK(table.text() == "a lock put 20 new; " + rows);
  }
}

TEST_CASE("4c.06 If a prewrite can't lock one key, it locks none", "[4c.06]") {
  for (const std::string rows :
       {"b lock put 10 y", "b put 22@24 y", "b rollback 20", "b lock put 10 y; d put 22@24 y"}) {
    Table table(rows);
    step("prewrite a, b, c and d, where there are these rows: " + rows);
    const Prewrite::Answer answer = prewrite(table, request({"a", "b", "c", "d"}));
    CHECK_ABOUT("mvcc.conflict", (answer.conflict || !answer.blockers.empty()));
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4c.20 A prewrite names all locks that block it", "[4c.20]") {
  Table table("a lock put 10 x; b put 2@4 old; c lock erase 12 of d; d lock put 30 y*300 of d");
  step("prewrite a, b, c and d, of which three are locked");
  const Prewrite::Answer answer = prewrite(table, request({"a", "b", "c", "d"}));
  std::string blockers;
  for (const Blocker& blocker : answer.blockers)
    blockers += blocker.key + " by " + to_string(blocker.lock.start) + ", ";
  CHECK(blockers == "a by 10, c by 12, d by 30, ");
}

TEST_CASE("4c.29 Every lock names the transaction's primary key, whichever request has written it",
          "[4c.29]") {
  Table table;
  step("one request locks c and b, and another one locks the primary key");
  CHECK(prewrite(table, request({"c", "b"})) == Prewrite::Answer{});
  CHECK(prewrite(table, request({"a"})) == Prewrite::Answer{});
  for (const std::string key : {"a", "b", "c"}) CHECK(lock_on(*table.view(), key)->primary == "a");
}

TEST_CASE("4c.36 A prewrite that reports a conflict names no blockers", "[4c.36]") {
  Table table("a lock put 10 x; b put 22@24 y; c lock put 30 z");
  step("prewrite a, b and c: a and c are locked, and b was committed after the start");
  const Prewrite::Answer answer = prewrite(table, request({"a", "b", "c"}));
  CHECK(answer.conflict.has_value());
  CHECK(answer.blockers.empty());
}
