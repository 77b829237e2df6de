// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4j: how much one request does, and where the next one goes on.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/collecting.hpp>
#include <testkit/mvcc/counting_view.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::apply_page;
using testkit::mvcc::CountingView;
using testkit::mvcc::page_of;
using testkit::mvcc::Table;

namespace {

// `keys` keys with `versions` versions each.
std::string many_rows(int keys, int versions) {
  std::string rows;
  for (int key = 0; key < keys; ++key)
    for (int i = 1; i <= versions; ++i)
      rows += "k" + std::to_string(100 + key) + " put " + std::to_string(10 * i) + "@" +
              std::to_string(10 * i + 2) + " x; ";
  return rows;
}

}  // namespace

// Of 200 versions of each key, those after the safepoint stay. A page may walk over these, but
// must get past them.
static void check_hot_keys(std::uint64_t safepoint, std::uint64_t old_records) {
  step("2 keys have 200 versions each, at 12, 22 and so on; collect at safepoint " +
       std::to_string(safepoint) + ", 10 rows a page");
  Table table(many_rows(2, 200));
  Collect page = page_of(Collect::Step::remove, safepoint, 10);
  std::uint64_t removed = 0;
  for (int pages = 0;; ++pages) {
    REQUIRE(pages < 1000);
    const auto answer = apply_page(table, page);
    removed += answer.removed;
    if (!answer.next) break;
    page.begin = *answer.next;
  }
  CHECK_ABOUT("mvcc.collect-removes", removed == old_records);
}

TEST_CASE(
    "4j.06 One page does a bounded amount of work, and all pages together do the whole collection",
    "[4j.06]") {
  for (const auto& [keys, versions] : {std::pair(1, 200), std::pair(100, 2), std::pair(200, 1)}) {
    Table table(many_rows(keys, versions));
    step(std::to_string(keys) + " keys have " + std::to_string(versions) + " versions each");
    Collect page = page_of(Collect::Step::remove, 5000, 10);
    int removed = 0;
    int pages = 0;
    for (bool has_ended = false; !has_ended;) {
      REQUIRE_ABOUT("mvcc.collect-pages", ++pages < 1000);
      const auto view = table.view();
      const CountingView counting(*view);
      const auto answer = apply_page(table, counting, page);
      REQUIRE(counting.moves() <= 60);
      REQUIRE(answer.removed <= 20);
      removed += static_cast<int>(answer.removed);
      has_ended = !answer.next;
      page.begin = answer.next.value_or("");
    }
    CHECK(removed == keys * (versions - 1));
  }
  check_hot_keys(5, 0);
  check_hot_keys(315, 60);
}

TEST_CASE("4j.07 A page touches only the keys of its range", "[4j.07]") {
  Table table(many_rows(4, 3));
  Collect page = page_of(Collect::Step::remove, 5000);
  page.begin = "k101";
  page.end = "k103";
  step("collect from k101 up to, and without, k103");
  const auto answer = apply_page(table, page);
  CHECK(answer.removed == 4);
  CHECK_FALSE(answer.next.has_value());
  CHECK(
      table.text().starts_with("k100 put 30@32 x; k100 put 20@22 x; k100 put 10@12 x; k101 put "));
  CHECK(table.text().ends_with("; k103 put 30@32 x; k103 put 20@22 x; k103 put 10@12 x"));
}

TEST_CASE(
    "4j.08 The collector finds the locks of all transactions that began at or before the safepoint",
    "[4j.08]") {
  const std::string rows =
      "a lock put 20 x; b lock put 31 x; c lock erase 30; c put 10@12 y; d lock put 50 x; "
      "e lock put 10 x; f put 10@12 y";
  for (const std::uint64_t limit : {1, 2, 100}) {
    Table table(rows);
    step("ask for the locks, " + std::to_string(limit) + " rows a page");
    Collect page = page_of(Collect::Step::locks, 30, limit);
    std::string keys;
    int pages = 0;
    for (bool has_ended = false; !has_ended;) {
      REQUIRE_ABOUT("mvcc.collect-pages", ++pages < 1000);
      const auto answer = apply_page(table, page);
      for (const Blocker& lock : answer.locks) {
        keys += lock.key;
        CHECK(lock.lock == lock_on(*table.view(), lock.key));
      }
      REQUIRE_ABOUT("mvcc.collect-pages", answer.locks.size() <= limit);
      has_ended = !answer.next;
      page.begin = answer.next.value_or("");
    }
    CHECK(keys == "ace");
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4j.17 The step `locks` keeps to its range, and goes by the start of a lock", "[4j.17]") {
  Table table("a lock put 10 x; b lock held 10; d lock put 10 x");
  table.add_lock("c", {LockKind::put, "a", Timestamp{20}, 1000, Timestamp{91}, "x"});
  step("ask for the locks in [b, d) at safepoint 30; b is held, and c has min_commit 91");
  Collect page = page_of(Collect::Step::locks, 30);
  page.begin = "b";
  page.end = "d";
  const auto answer = apply_page(table, page);
  std::string keys;
  for (const Blocker& lock : answer.locks) keys += lock.key;
  CHECK(keys == "bc");
  CHECK(answer.next == std::nullopt);
}

TEST_CASE("4j.18 Rows that stay count towards the limit of a page, and so do rollbacks",
          "[4j.18]") {
  std::string young, rollbacks;
  std::string erased = "a erase 300@302;";
  for (int i = 100; i < 300; ++i) {
    young += "k" + std::to_string(i) + " lock put 600 x; k" + std::to_string(i) + " put 500@502 x;";
    rollbacks += "a rollback " + std::to_string(i) + ";";
    erased += "a put " + std::to_string(i) + "@" + std::to_string(i + 1) + " x;";
  }
  const auto moves = [](const std::string& rows, Collect::Step what) {
    const Table table(rows);
    const auto view = table.view();
    const CountingView counting(*view);
    CHECK(collect(counting, page_of(what, 400, 10)).answer.next.has_value());
    return counting.moves();
  };
  step("ask for 10 rows of `locks`, where 200 locks are newer than the safepoint");
  CHECK(moves(young, Collect::Step::locks) <= 60);
  step("ask for 10 rows of `remove`, where 200 keys have only a version after the safepoint");
  CHECK(moves(young, Collect::Step::remove) <= 60);
  step("ask for 10 rows of `remove`, where one key has 200 rollbacks");
  CHECK(moves(rollbacks, Collect::Step::remove) <= 60);
  step("ask for 10 rows of `remove`, where one key has 200 versions below an erase");
  CHECK(moves(erased, Collect::Step::remove) <= 60);
}
