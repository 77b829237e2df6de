// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4c in this file. Give each test a unique title and a unique tag, such as
// [4c.my7] or [4c.my-idea].
//
// A Table is a store whose rows are text (testkit/mvcc/table.hpp). "a put 10@20 x" says that
// transaction 10 wrote x to the key a, and was committed at 20. "a lock put 30 y" says that
// transaction 30 has locked the key a in order to write y, and has not committed yet. table.apply()
// takes the result of one of your functions, writes the result's batch, and returns the result's
// answer.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

TEST_CASE("A prewrite locks a key, and the commit turns the lock into a record", "[4c.my1]") {
  Table table("a put 2@4 old");
  step("transaction 20 puts a, which is its primary key");
  const Prewrite request{Timestamp{20}, "a", {{LockKind::put, "a", "new"}}, 1000, false};
  CHECK(table.apply(prewrite(*table.view(), request, Timestamp{})) == Prewrite::Answer{});
  CHECK(table.text() == "a lock put 20 new; a put 2@4 old");
  step("it commits at 30");
  table.apply(commit(*table.view(), Commit{Timestamp{20}, Timestamp{30}, {"a"}}));
  CHECK(table.text() == "a put 20@30 new; a put 2@4 old");
}
