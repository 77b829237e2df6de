// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4d in this file. Give each test a unique title and a unique tag, such as
// [4d.my7] or [4d.my-idea].
//
// A Table is a store whose rows are text (testkit/mvcc/table.hpp). "a put 10@20 x" says that
// transaction 10 wrote x to the key a, and was committed at 20. "a lock put 30 y" says that
// transaction 30 has locked the key a in order to write y, and has not committed yet. table.apply()
// takes the result of one of your functions, writes the result's batch, and returns the result's
// answer.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

TEST_CASE("A rollback turns the lock into a record", "[4d.my1]") {
  Table table("a lock put 20 x; a put 2@4 old");
  table.apply(rollback(*table.view(), Rollback{Timestamp{20}, {"a"}}));
  CHECK(table.text() == "a rollback 20; a put 2@4 old");
}

TEST_CASE("A transaction whose lock has expired is rolled back", "[4d.my2]") {
  Table table("a lock put 20 x");
  CheckStatus request;
  request.primary = "a";
  request.start = Timestamp{20};
  step("ask about it a minute later");
  request.now = make_timestamp(60'000);
  table.apply(check_status(*table.view(), request));
  CHECK(table.text() == "a rollback 20");
}
