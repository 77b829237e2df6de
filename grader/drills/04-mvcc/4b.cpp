// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4b in this file. Give each test a unique title and a unique tag, such as
// [4b.my7] or [4b.my-idea].
//
// A Table is a store whose rows are text (testkit/mvcc/table.hpp). "a put 10@20 x" says that
// transaction 10 wrote x to the key a, and was committed at 20. "a lock put 30 y" says that
// transaction 30 has locked the key a in order to write y, and has not committed yet.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

TEST_CASE("A read sees the past, and stops at a lock that may concern it", "[4b.my1]") {
  const Table table("a put 10@20 x; a lock put 30 y");
  step("read before transaction 30 began");
  CHECK(read(*table.view(), Get{"a", Timestamp{25}, {}}).value.value_or("none") == "x");
  step("read after it began");
  CHECK(read(*table.view(), Get{"a", Timestamp{40}, {}}).blocker.has_value());
}

TEST_CASE("A scan leaves out an erased key", "[4b.my2]") {
  const Table table("a put 2@4 x; a erase 10@20; b put 2@4 y");
  Scan scan;
  scan.at = Timestamp{30};
  const Scan::Answer answer = read(*table.view(), scan);
  REQUIRE(answer.rows.size() == 1);
  CHECK(answer.rows[0].key == "b");
}
