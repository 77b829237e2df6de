// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: transaction 20 is rolled back. The notation of the rows is that of testkit/mvcc/table.hpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/rollback.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

Rollback::Answer rollback(Table& table, std::vector<std::string> keys) {
  return table.apply(patina::mvcc::rollback(*table.view(), {Timestamp{20}, std::move(keys)}));
}

}  // namespace

TEST_CASE("4d.01 A rollback removes the locks, and leaves a record on each key", "[4d.01]") {
  Table table("a lock put 20 x; a put 2@4 old; b lock erase 20; c lock put 20 z");
  step("roll a and b back");
  CHECK_FALSE(rollback(table, {"a", "b"}).committed.has_value());
  CHECK(table.text() == "a rollback 20; a put 2@4 old; b rollback 20; c lock put 20 z");
  step("the same request arrives again");
  CHECK_FALSE(rollback(table, {"a", "b"}).committed.has_value());
  CHECK(table.text() == "a rollback 20; a put 2@4 old; b rollback 20; c lock put 20 z");
}

TEST_CASE("4d.02 A rollback also removes the long value that belongs to its lock", "[4d.02]") {
  Table table("a put 2@4 y*300; a lock put 20 x*300");
  step("roll back the transaction that has locked a");
  CHECK_FALSE(rollback(table, {"a"}).committed.has_value());
  CHECK(table.text() == "a rollback 20; a put 2@4 y*300");
}

TEST_CASE("4d.03 A prewrite that arrives after its rollback is refused", "[4d.03]") {
  Table table;
  step("the rollback overtakes the prewrite");
  CHECK_FALSE(rollback(table, {"a"}).committed.has_value());
  step("now the prewrite arrives");
  const Prewrite late{Timestamp{20}, "a", {{LockKind::put, "a", "x"}}, 1000, false};
  CHECK(table.apply(prewrite(*table.view(), late, Timestamp{})).conflict.has_value());
  CHECK(table.text() == "a rollback 20");
}

TEST_CASE("4d.04 A committed transaction can't be rolled back", "[4d.04]") {
  for (const std::string rows :
       {"a lock put 20 x; b put 20@30 x", "b put 20@30 x; c lock put 20 x",
        "a lock put 40 y; b lock put 40 y; b put 32@34 y; b rollback 31; b put 20@30 x"}) {
    Table table(rows);
    step("roll back a, b and c, where there are these rows: " + rows);
    CHECK(rollback(table, {"a", "b", "c"}).committed == Timestamp{30});
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4d.05 A rollback leaves the locks and records of other transactions", "[4d.05]") {
  step("roll back a, b and c, where transaction 20 has written nothing");
  Table table("a lock put 10 x; b lock put 30 y*300; b put 2@4 old; c put 22@24 z");
  CHECK_FALSE(rollback(table, {"a", "b", "c"}).committed.has_value());
  CHECK(table.text() ==
        "a lock put 10 x; a rollback 20; b lock put 30 y*300; b rollback 20; b put 2@4 old; "
        "c put 22@24 z; c rollback 20");
}

TEST_CASE("4d.31 A rollback goes on after a key that is rolled back already", "[4d.31]") {
  Table table("a rollback 20; b lock put 20 x");
  step("roll back a, b and c, where there are these rows: " + table.text());
  CHECK_FALSE(rollback(table, {"a", "b", "c"}).committed.has_value());
  CHECK(table.text() == "a rollback 20; b rollback 20; c rollback 20");
}

TEST_CASE("4d.32 An erase is a commit too, and outcome_on finds the transaction's own record",
          "[4d.32]") {
  const std::string rows =
      "a put 32@34 y; a erase 20@30; b put 22@24 y; b rollback 20; c rollback 22";
  Table table(rows);
  const auto outcome = [&](const std::string& key) {
    step("ask outcome_on about transaction 20 on " + key + ", where there are these rows: " + rows);
    const std::optional<Version> version = outcome_on(*table.view(), key, Timestamp{20});
    return version ? testkit::mvcc::describe(version->record) + " at " + to_string(version->at)
                   : "none";
  };
  CHECK_ABOUT("mvcc.status", outcome("a") == "erase 20 at 30");
  CHECK_ABOUT("mvcc.status", outcome("b") == "rollback 20 at 20");
  CHECK_ABOUT("mvcc.status", outcome("c") == "none");
  step("roll a back");
  CHECK(rollback(table, {"a"}).committed == Timestamp{30});
  CHECK(table.text() == rows);
}
