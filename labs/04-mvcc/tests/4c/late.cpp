// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: prewrites that come again, and those that come too late.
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

Prewrite::Answer prewrite(Table& table, bool is_whole = false) {
  const Prewrite request{Timestamp{20},
                         "a",
                         {{LockKind::put, "a", "new"}, {LockKind::put, "b", "new"}},
                         1000,
                         is_whole};
  return table.apply(patina::mvcc::prewrite(*table.view(), request, Timestamp{100}));
}

}  // namespace

TEST_CASE("4c.07 A prewrite that arrives twice changes nothing the second time", "[4c.07]") {
  Table table("a put 2@4 old");
  CHECK_FALSE(prewrite(table).conflict.has_value());
  const std::string rows = table.text();
  step("a reader has moved min_commit to 51 meanwhile, and the time to live has grown");
  table.add_lock("a", {LockKind::put, "a", Timestamp{20}, 9000, Timestamp{51}, "new"});
  step("the same prewrite arrives again");
  const Prewrite::Answer answer = prewrite(table);
  CHECK(answer == Prewrite::Answer{});
  CHECK(table.text() == rows);
  CHECK(lock_on(*table.view(), "a")->min_commit == Timestamp{51});
  CHECK(lock_on(*table.view(), "a")->ttl_ms == 9000);
}

TEST_CASE("4c.08 A prewrite that arrives after the commit is told the commit timestamp",
          "[4c.08]") {
  const std::string committed = "a put 20@24 new; b put 20@24 new";
  const std::vector<std::string> tables = {
      committed, "a put 26@30 y; " + committed, "a lock put 40 y; " + committed,
      "a erase 20@24; b lock put 20 new", "a lock put 40 y; a rollback 30; " + committed};
  for (const std::string& rows : tables) {
    for (const bool is_whole : {false, true}) {
      Table table(rows);
      step(std::string(is_whole ? "prewrite in one phase" : "prewrite") +
           ", where there are these rows: " + rows);
      const Prewrite::Answer answer = prewrite(table, is_whole);
      CHECK(answer.committed == Timestamp{24});
      CHECK(answer.blockers.empty());
      CHECK_FALSE(answer.conflict.has_value());
      CHECK(table.text() == rows);
    }
  }
}

TEST_CASE(
    "4c.19 A late prewrite learns that its transaction has ended, even if others have locked the "
    "key since",
    "[4c.19]") {
  const Prewrite late{Timestamp{20}, "a", {{LockKind::put, "a", "new"}}, 1000, false};
  const auto answer_on = [&](const std::string& rows) {
    Table table(rows);
    step("prewrite, where there are these rows: " + rows);
    return table.apply(patina::mvcc::prewrite(*table.view(), late, Timestamp{100}));
  };
  const Prewrite::Answer committed = answer_on("a lock put 40 y; a put 20@24 new");
  CHECK(committed.committed == Timestamp{24});
  CHECK(committed.blockers.empty());
  const Prewrite::Answer rolled_back = answer_on("a lock put 40 y; a rollback 20");
  CHECK(rolled_back.conflict == Prewrite::Conflict{"a", Timestamp{20}, Timestamp{20}});
  CHECK(rolled_back.blockers.empty());
}

TEST_CASE("4c.09 A prewrite that arrives after the rollback is refused", "[4c.09]") {
  const Prewrite::Conflict itself{"b", Timestamp{20}, Timestamp{20}};
  for (const std::string rows : {"b rollback 20", "b rollback 30; b rollback 20; b put 2@4 old"}) {
    for (const bool is_whole : {false, true}) {
      Table table(rows);
      step(std::string(is_whole ? "prewrite in one phase" : "prewrite") +
           ", where there are these rows: " + rows);
      const Prewrite::Answer answer = prewrite(table, is_whole);
      CHECK(answer.conflict == itself);
      CHECK_FALSE(answer.committed.has_value());
      CHECK(table.text() == rows);
    }
  }
}

TEST_CASE("4c.30 Of the cases that fit a key, the first one in the contract decides", "[4c.30]") {
  const auto answer_on = [](const std::string& rows) {
    Table table(rows);
    step("transaction 20 prewrites a and b, where there are these rows: " + rows);
    return prewrite(table);
  };
  const Prewrite::Conflict newer{"b", Timestamp{22}, Timestamp{24}};
  CHECK(answer_on("b lock put 40 y; b put 22@24 y").conflict == newer);
  CHECK(answer_on("a lock put 10 y; b put 22@24 y").conflict == newer);
  CHECK(answer_on("a put 22@24 y; b lock put 10 y").conflict.has_value());
  const testkit::RuleScope scope("mvcc.late-prewrite");
  const Prewrite::Conflict itself{"b", Timestamp{20}, Timestamp{20}};
  CHECK(answer_on("b put 22@24 y; b rollback 20").conflict == itself);
  CHECK(answer_on("a lock put 20 new; a put 22@24 y") == Prewrite::Answer{});
  CHECK(answer_on("a lock put 40 y; b put 20@24 new") == Prewrite::Answer{{}, {}, Timestamp{24}});
}
