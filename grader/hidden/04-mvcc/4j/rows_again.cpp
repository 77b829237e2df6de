// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4j, hidden: histories out of a seed, long ones, and dead clients in numbers.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/collecting.hpp>

#include <patina/base/random.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_collector.hpp>

#include <string>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::all_reads;
using testkit::mvcc::apply_page;
using testkit::mvcc::page_of;
using testkit::mvcc::remove_old;
using testkit::mvcc::Table;

namespace {

std::string random_rows(patina::base::Random& random) {
  std::string rows;
  for (const std::string key : {"a", "ab", "b"})
    for (int start = 10; start < 90; start += 10) {
      const std::string name = std::to_string(start);
      const auto kind = random.below(6);
      if (kind < 2)
        rows += key + " put " + name + "@" + std::to_string(start + 3) + " v" + name + "; ";
      if (kind == 2) rows += key + " put " + name + "@" + std::to_string(start + 3) + " l*300; ";
      if (kind == 3) rows += key + " erase " + name + "@" + std::to_string(start + 3) + "; ";
      if (kind == 4) rows += key + " rollback " + name + "; ";
    }
  return rows;
}

}  // namespace

TEST_CASE("4j.h01 Reads at or after the safepoint notice no collection, in random histories",
          "[4j.h01]") {
  patina::base::Random random(testkit::seed());
  for (int round = 0; round < 60; ++round) {
    const std::string rows = random_rows(random);
    const std::uint64_t safepoint = 10 + random.below(80);
    Table table(rows), whole(rows);
    const std::string before = all_reads(table, safepoint, 95);
    remove_old(table, safepoint, 1 + random.below(4));
    REQUIRE(all_reads(table, safepoint, 95) == before);
    remove_old(whole, safepoint);
    REQUIRE_ABOUT("mvcc.collect-removes", table.text() == whole.text());
    REQUIRE_ABOUT("mvcc.collect-removes", table.text().find("long") == std::string::npos);
    REQUIRE_ABOUT("mvcc.collect-removes", remove_old(table, safepoint) == 0);
  }
}

TEST_CASE("4j.h02 A key that was erased and written many times goes to its last erase",
          "[4j.h02]") {
  std::string rows;
  for (int i = 100; i < 1000; i += 10)
    rows += "a " + std::string(i % 20 == 0 ? "put " : "erase ") + std::to_string(i) + "@" +
            std::to_string(i + 2) + (i % 20 == 0 ? " x*300; " : "; ");
  Table table("b put 2@4 y; " + rows);
  CHECK(remove_old(table, 985, 7) == 88);
  CHECK(table.text() == "a erase 990@992; a put 980@982 x*300; b put 2@4 y");
  CHECK(remove_old(table, 992, 7) == 2);
  CHECK(table.text() == "b put 2@4 y");
}

TEST_CASE("4j.h03 The locks of many dead clients get the outcomes of their transactions",
          "[4j.h03]") {
  MvccWorld world;
  std::string expected;
  for (int i = 0; i < 40; ++i) {
    const std::string name = std::to_string(100 + i);
    const Timestamp start = world.store.timestamp_now();
    const std::vector<Mutation> writes = {{LockKind::put, "a" + name, "x"},
                                          {LockKind::put, "z" + name, "x"}};
    static_cast<void>(world.store.execute_now(Prewrite{start, "a" + name, writes, 50, false}));
    if (i % 3 != 0) continue;
    const Timestamp commit = world.store.timestamp_now();
    static_cast<void>(world.store.execute_now(Commit{start, commit, {"a" + name}}));
    expected += "z" + name + " ";
  }
  step("40 clients are dead; 14 of them had committed their primary keys");
  const Timestamp safepoint = world.store.timestamp_now();
  REQUIRE(world.run(subject::collect_garbage(world.wire, safepoint)).has_value());
  CHECK(world.locks() == 0);
  auto reader = world.run(subject::Transaction::begin(world.store));
  const auto pairs = world.run(reader->scan(Range("z")));
  std::string found;
  for (const Pair& pair : *pairs) found += pair.key + " ";
  CHECK(found == expected);
}

TEST_CASE("4j.h04 A reader may read at the safepoint itself, at any safepoint", "[4j.h04]") {
  step("ask about reads and writes at the safepoint, and next to it");
  for (const std::uint64_t at : {2, 30, 1'000'000}) {
    const Timestamp safepoint{at};
    CHECK_FALSE(is_too_late(Scan{"", "x", safepoint, 10, true, {}}, safepoint));
    CHECK(is_too_late(Scan{"", "x", Timestamp{at - 1}, 10, true, {}}, safepoint));
    CHECK(is_too_late(Hold{safepoint, "a", Timestamp{at + 2}, 1000}, safepoint));
    CHECK_FALSE(is_too_late(Hold{Timestamp{at + 1}, "a", Timestamp{at + 2}, 1000}, safepoint));
    CHECK(is_too_late(Prewrite{safepoint, "a", {}, 1000, true}, safepoint));
  }
}

TEST_CASE("4j.h05 A page that is full in the middle of a key goes on there", "[4j.h05]") {
  std::string rows;
  for (int i = 1; i <= 150; ++i)
    rows += "b put " + std::to_string(10 * i) + "@" + std::to_string(10 * i + 2) + " x*300; ";
  for (const std::uint64_t limit : {1, 16, 149, 150, 151}) {
    Table table("a put 2@4 x; " + rows + "c put 2@4 x");
    step("150 versions, " + std::to_string(limit) + " rows a page");
    Collect page = page_of(Collect::Step::remove, 5000, limit);
    int pages = 0;
    for (bool has_ended = false; !has_ended;) {
      REQUIRE_ABOUT("mvcc.collect-pages", ++pages < 1000);
      const auto answer = apply_page(table, page);
      REQUIRE(answer.removed <= 2 * limit);
      has_ended = !answer.next;
      page.begin = answer.next.value_or("");
    }
    CHECK(table.text() == "a put 2@4 x; b put 1500@1502 x*300; c put 2@4 x");
  }
}
