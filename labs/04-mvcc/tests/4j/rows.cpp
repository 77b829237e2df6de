// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4j: which rows go, and which stay. The notation is that of testkit/mvcc/table.hpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/collecting.hpp>

#include <string>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::all_reads;
using testkit::mvcc::apply_page;
using testkit::mvcc::Table;

// Collects, and gives the number of records that went. Whatever else a test checks, no read
// changes.
static std::uint64_t collect_all(Table& table, std::uint64_t safepoint,
                                 std::uint64_t limit = 1000) {
  step("there are these rows: " + table.text());
  const auto reads = [&] { return all_reads(table, safepoint, 60); };
  const std::string before = reads();
  const std::uint64_t removed = testkit::mvcc::remove_old(table, safepoint, limit);
  REQUIRE_ABOUT("mvcc.collect-keeps", reads() == before);
  return removed;
}

TEST_CASE(
    "4j.01 A collection keeps each key's newest version at or before the safepoint, and removes "
    "older ones",
    "[4j.01]") {
  const std::string rows = "a put 50@52 e; a put 30@32 d; a put 20@22 c; a put 10@12 b; ";
  const std::string others = "b put 10@12 x; c put 40@42 y";
  Table table(rows + others);
  CHECK_ABOUT("mvcc.collect-removes", collect_all(table, 11) == 0);
  CHECK_ABOUT("mvcc.collect-removes", collect_all(table, 31) == 1);
  CHECK_ABOUT("mvcc.collect-removes",
              table.text() == "a put 50@52 e; a put 30@32 d; a put 20@22 c; " + others);
  CHECK_ABOUT("mvcc.collect-removes", collect_all(table, 32) == 1);
  CHECK_ABOUT("mvcc.collect-removes", table.text() == "a put 50@52 e; a put 30@32 d; " + others);
}

TEST_CASE("4j.02 A key that was erased before the safepoint is removed completely", "[4j.02]") {
  Table table(
      "a erase 20@22; a put 10@12 x; b put 40@42 z; b erase 20@22; b put 10@12 y; "
      "c erase 40@42; c put 10@12 w; c erase 6@8; c put 2@4 v");
  CHECK(collect_all(table, 30) == 6);
  CHECK(table.text() == "b put 40@42 z; c erase 40@42; c put 10@12 w");
  // "If the version that stays is an erase, it goes as well", also if it hides nothing.
  Table lone("a erase 20@22");
  collect_all(lone, 30);
  CHECK(lone.text() == std::string());
}

TEST_CASE("4j.03 A long value is removed together with its record, and no other long value is",
          "[4j.03]") {
  Table table(
      "a lock put 60 l*300; a put 50@52 e*300; a put 30@32 d*300; a put 20@22 c*300; a erase "
      "10@12; "
      "a put 2@4 b*300");
  CHECK(collect_all(table, 40) == 3);
  CHECK(table.text() == "a lock put 60 l*300; a put 50@52 e*300; a put 30@32 d*300");
}

TEST_CASE(
    "4j.04 Records of rollbacks at or before the safepoint are removed, and do not count as "
    "versions",
    "[4j.04]") {
  Table table(
      "a rollback 40; a rollback 30; a rollback 20; a put 10@12 x; a rollback 8; a put 2@4 w; "
      "b rollback 10; c rollback 50; c put 40@42 z");
  CHECK(collect_all(table, 30) == 5);
  CHECK(table.text() == "a rollback 40; a put 10@12 x; c rollback 50; c put 40@42 z");
}

TEST_CASE("4j.05 Between any two pages, a read at or after the safepoint gives the same as before",
          "[4j.05]") {
  const std::string rows =
      "a erase 30@32; a put 20@22 c; a put 10@12 b; a put 6@8 a; b put 40@42 z; b erase 30@32; "
      "b put 20@22 y; b rollback 14; b put 10@12 x; c put 20@22 w; c erase 10@12; c put 2@4 v";
  for (const std::uint64_t limit : {1, 2, 3, 5}) {
    Table table(rows);
    const std::string before = all_reads(table, 33, 44);
    step("collect " + std::to_string(limit) + " rows a page, and read after each page");
    auto page = testkit::mvcc::page_of(Collect::Step::remove, 33, limit);
    int pages = 0;
    for (bool has_ended = false; !has_ended;) {
      REQUIRE_ABOUT("mvcc.collect-pages", ++pages < 1000);
      const auto answer = apply_page(table, page);
      REQUIRE(all_reads(table, 33, 44) == before);
      has_ended = !answer.next;
      page.begin = answer.next.value_or("");
    }
    CHECK_ABOUT("mvcc.collect-removes", table.text() == "b put 40@42 z; c put 20@22 w");
  }
}

TEST_CASE("4j.19 An erase at exactly the safepoint is removed, and long values on every page",
          "[4j.19]") {
  for (const std::uint64_t limit : {1, 1000}) {
    Table table(
        "a erase 28@30; a put 20@22 c*300; a put 10@12 b*300; a put 2@4 a*300; b put 2@4 x");
    CHECK(collect_all(table, 30, limit) == 4);
    CHECK(table.text() == "b put 2@4 x");
  }
}
