// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: the second phase. Transaction 20 commits a and b at 30.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;
using Outcome = Commit::Outcome;

namespace {

Commit::Answer commit(Table& table, std::vector<std::string> keys, Timestamp at = Timestamp{30}) {
  return table.apply(patina::mvcc::commit(*table.view(), {Timestamp{20}, at, std::move(keys)}));
}

}  // namespace

TEST_CASE("4c.10 A commit turns the locks into records at its timestamp", "[4c.10]") {
  Table table(
      "a lock put 20 x; a put 2@4 old; b lock erase 20; b put 2@4 old; c lock put 20 y*300");
  step("commit a and b");
  CHECK(commit(table, {"a", "b"}).outcome == Outcome::committed);
  CHECK(table.text() ==
        "a put 20@30 x; a put 2@4 old; b erase 20@30; b put 2@4 old; "
        "c lock put 20 y*300");
  step("commit c, whose value is long");
  CHECK(commit(table, {"c"}).outcome == Outcome::committed);
  CHECK(table.text() ==
        "a put 20@30 x; a put 2@4 old; b erase 20@30; b put 2@4 old; "
        "c put 20@30 y*300");
}

TEST_CASE("4c.11 A commit at a timestamp before the lock's min_commit is too early", "[4c.11]") {
  Table table("b lock put 20 x");
  table.add_lock("a", {LockKind::put, "a", Timestamp{20}, 1000, Timestamp{31}, "x"});
  const std::string rows = table.text();
  step("a reader was promised that a is not committed before 31; commit at 30");
  const Commit::Answer answer = commit(table, {"b", "a"});
  CHECK(answer.outcome == Outcome::too_early);
  CHECK(answer.min_commit == Timestamp{31});
  CHECK(table.text() == rows);
  step("commit at 31");
  CHECK(commit(table, {"b", "a"}, Timestamp{31}).outcome == Outcome::committed);
  CHECK(table.text() == "a put 20@31 x; b put 20@31 x");
}

TEST_CASE("4c.12 A repeated commit succeeds, and changes nothing", "[4c.12]") {
  for (const std::string rows :
       {"a put 20@30 x; b put 20@30 x", "a erase 20@30; b put 20@30 x",
        "a lock put 40 y; a put 32@34 y; a put 20@30 x; b rollback 40; b put 20@30 x"}) {
    Table table(rows);
    step("commit again, where there are these rows: " + rows);
    CHECK(commit(table, {"a", "b"}).outcome == Outcome::committed);
    CHECK(table.text() == rows);
  }
  testkit::step_about("mvcc.commit", "commit again while one of the keys is still locked");
  Table table("a put 20@30 x; b lock put 20 x");
  CHECK(commit(table, {"a", "b"}).outcome == Outcome::committed);
  CHECK(table.text() == "a put 20@30 x; b put 20@30 x");
}

TEST_CASE("4c.13 A commit is refused if the transaction has neither a lock nor a record on a key",
          "[4c.13]") {
  for (const std::string rows :
       {"a lock put 20 x", "a lock put 20 x; b rollback 20", "a lock put 20 x; b lock put 10 y",
        "a lock put 20 x; b lock put 40 y; b rollback 20", "a lock put 20 x; b put 22@24 y"}) {
    Table table(rows);
    step("commit a and b, where there are these rows: " + rows);
    CHECK(commit(table, {"a", "b"}).outcome == Outcome::rolled_back);
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4c.23 A late commit with another timestamp changes nothing", "[4c.23]") {
  for (const std::uint64_t late : {28, 32, 90}) {
    Table table("a put 20@30 x; b erase 20@30; b put 2@4 old");
    const std::string rows = table.text();
    step("transaction 20 was committed at 30; a late commit arrives with the timestamp " +
         std::to_string(late));
    CHECK(commit(table, {"a", "b"}, Timestamp{late}).outcome == Outcome::committed);
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4c.24 If a commit fails on several keys, the first of them decides the answer",
          "[4c.24]") {
  Table table("b lock put 20 x; c rollback 20");
  table.add_lock("a", {LockKind::put, "a", Timestamp{20}, 1000, Timestamp{31}, "x"});
  const std::string rows = table.text();
  step("commit at 30: a is too early, and c was rolled back");
  CHECK(commit(table, {"b", "a", "c"}).outcome == Outcome::too_early);
  CHECK(commit(table, {"b", "c", "a"}).outcome == Outcome::rolled_back);
  CHECK(table.text() == rows);
}

TEST_CASE(
    "4c.32 A commit keeps an empty value, and takes no other transaction's record for its own",
    "[4c.32]") {
  Table table("a lock put 20 x*0; b put 22@30 y");
  step("commit b at 30, where transaction 22 was committed at 30");
  CHECK(commit(table, {"b"}).outcome == Outcome::rolled_back);
  step("commit a, whose value is empty");
  CHECK(commit(table, {"a"}).outcome == Outcome::committed);
  CHECK(table.text() == "a put 20@30 ; b put 22@30 y");
}

TEST_CASE(
    "4c.33 A commit that is too early is told the min_commit of the first such key, also of an "
    "erase",
    "[4c.33]") {
  Table table;
  table.add_lock("a", {LockKind::erase, "a", Timestamp{20}, 1000, Timestamp{41}, {}});
  table.add_lock("b", {LockKind::put, "a", Timestamp{20}, 1000, Timestamp{51}, "x"});
  step("a commits at 41 or later, and b at 51 or later; commit both at 30");
  CHECK(commit(table, {"a", "b"}).min_commit == Timestamp{41});
  step("name b first");
  CHECK(commit(table, {"b", "a"}).min_commit == Timestamp{51});
}
