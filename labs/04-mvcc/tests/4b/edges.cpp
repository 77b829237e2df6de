// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: pages backwards, limits, work that is not done, and a disk that fails.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/scan.hpp>

#include <cstdint>
#include <string>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::CountingView;
using testkit::mvcc::Table;

namespace {

Scan scan_at(std::uint64_t at, std::uint64_t limit, bool is_backward) {
  Scan scan;
  scan.at = Timestamp{at};
  scan.limit = limit;
  scan.is_backward = is_backward;
  return scan;
}

}  // namespace

TEST_CASE("4b.18 The pages of a scan backwards also give the whole range", "[4b.18]") {
  const Table table(
      "a put 2@4 1; b erase 2@4; c put 2@4 3; d lock put 6 x; e put 2@4 5; f rollback 2;"
      "g put 2@4 7");
  for (const std::uint64_t limit : {1, 2, 3, 4, 5, 6}) {
    step("pages of " + std::to_string(limit));
    Scan page = scan_at(10, limit, true);
    std::string text;
    for (int count = 0; count < 10; ++count) {
      const Scan::Answer answer = read(*table.view(), page);
      CHECK(answer.rows.size() <= limit);
      for (const Scan::Row& row : answer.rows) text += row.key + (row.blocker ? "? " : " ");
      if (!answer.has_more) break;
      REQUIRE_FALSE(answer.rows.empty());
      page.end = answer.rows.back().key;
    }
    CHECK(text == "g e d? c a ");
  }
}

TEST_CASE("4b.19 Keys without a value do not count towards the limit of a scan", "[4b.19]") {
  const Table table(
      "a erase 2@4; b rollback 2; c put 20@30 new; d lock put 20 x; e put 2@4 1; f put 2@4 2;"
      "g lock put 20 x; h put 20@30 new; i rollback 2; j erase 2@4");
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "ask for the last two rows at 10" : "ask for the first two rows at 10");
    const Scan::Answer answer = read(*table.view(), scan_at(10, 2, is_backward));
    REQUIRE(answer.rows.size() == 2);
    CHECK(answer.rows[0].key == (is_backward ? "f" : "e"));
    CHECK(answer.rows[1].key == (is_backward ? "e" : "f"));
    step("ask for no row at all");
    CHECK(read(*table.view(), scan_at(10, 0, is_backward)).rows.empty());
  }
}

TEST_CASE("4b.20 If the disk fails during a read or scan, the call still ends", "[4b.20]") {
  const Table table("a put 2@4 x*300; b put 2@4 y*300; b lock put 6 z; c put 2@4 z*300");
  const auto view = table.view();
  for (int good_moves = 0; good_moves < 30; ++good_moves) {
    step("the disk fails after " + std::to_string(good_moves) + " moves");
    const CountingView for_get(*view, good_moves);
    const Get::Answer answer = read(for_get, Get{"a", Timestamp{8}, {}});
    CHECK((for_get.failure() || answer.value == std::string(300, 'x')));
    for (const bool is_backward : {false, true}) {
      const CountingView for_scan(*view, good_moves);
      const std::size_t rows = read(for_scan, scan_at(8, 9, is_backward)).rows.size();
      CHECK((for_scan.failure() || rows == 3));
    }
  }
}

TEST_CASE("4b.21 versions_since does not read the older records of the key", "[4b.21]") {
  step("write 1000 versions of one key");
  Table table;
  for (int i = 1; i <= 1000; ++i)
    table.add("a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
  const auto view = table.view();
  for (const std::size_t count : {0u, 1u, 5u, 100u}) {
    step("ask for the last " + std::to_string(count));
    const CountingView counted(*view);
    CHECK_ABOUT("mvcc.snapshot-read",
                versions_since(counted, "a", Timestamp{4003 - 4 * count}).size() == count);
    CHECK(counted.moves() <= static_cast<int>(count) + 4);
  }
  for (const bool are_erases : {false, true}) {
    step(std::string("in a new table, ask for one put above 30 ") +
         (are_erases ? "erases" : "rollbacks"));
    Table other("a put 200@202 v");
    for (int i = 100; i < 160; i += 2)
      other.add(are_erases ? "a erase " + std::to_string(i) + "@" + std::to_string(i + 1)
                           : "a rollback " + std::to_string(i));
    const auto other_view = other.view();
    const CountingView counted(*other_view);
    CHECK_ABOUT("mvcc.snapshot-read", versions_since(counted, "a", Timestamp{200}).size() == 1);
    CHECK(counted.moves() <= 5);
  }
}

static void check_page_before(const std::string& row) {
  step("in a new table a and z have values, and 100 keys between them have only: " + row);
  std::string rows = "a put 2@4 x; z put 2@4 x";
  for (int i = 100; i < 200; ++i) rows += "; k" + std::to_string(i) + " " + row;
  const Table table(rows);
  const auto view = table.view();
  for (const bool is_backward : {false, true}) {
    step(std::string(is_backward ? "read the last" : "read the first") +
         " row at 10; a full page may say has_more without a search for the next row");
    const CountingView counted(*view);
    CHECK_ABOUT("mvcc.scan", read(counted, scan_at(10, 1, is_backward)).has_more);
    CHECK(counted.moves() <= 80);
  }
}

TEST_CASE("4b.24 The work of a page does not grow with the number of keys after it", "[4b.24]") {
  step("write 300 keys");
  Table table;
  for (int i = 100; i < 400; ++i) table.add("k" + std::to_string(i) + " put 2@4 x");
  const auto view = table.view();
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "read the last 5" : "read the first 5");
    const CountingView counted(*view);
    const Scan::Answer answer = read(counted, scan_at(10, 5, is_backward));
    CHECK_ABOUT("mvcc.scan", answer.rows.size() == 5);
    CHECK_ABOUT("mvcc.scan", answer.has_more);
    CHECK(counted.moves() <= 100);
  }
  for (const char* const row : {"erase 2@4", "rollback 2", "put 20@30 x", "lock put 20 x"})
    check_page_before(row);
}

TEST_CASE("4b.25 A scan reports locks on keys that have no value yet", "[4b.25]") {
  const Table table("a lock put 6 x; c put 2@4 old; d lock put 6 x; f rollback 2; g lock put 6 x");
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "scan backwards" : "scan");
    std::string text;
    for (const Scan::Row& row : read(*table.view(), scan_at(10, 9, is_backward)).rows)
      text += row.key + (row.blocker ? "?" : "");
    CHECK(text == (is_backward ? "g?d?ca?" : "a?cd?g?"));
  }
}

TEST_CASE("4b.26 If the row of a long value is missing, a read stops the program", "[4b.26]") {
  Table table("a put 2@4 old; a put 10@20 x*300");
  step("remove the row that holds the value of 300 bytes");
  patina::storage::Batch batch;
  batch.erase(patina::storage::Family::data, encode_version("a", Timestamp{10}));
  table.write(batch);
  step("read it");
  const testkit::Death death = testkit::death_of([&] {
    static_cast<void>(read(*table.view(), Get{"a", Timestamp{30}, {}}));
  });
  CHECK(death.how != testkit::Death::How::returned);
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "scan it backwards" : "scan it");
    const testkit::Death of_scan = testkit::death_of([&] {
      static_cast<void>(read(*table.view(), scan_at(30, 9, is_backward)));
    });
    CHECK(of_scan.how != testkit::Death::How::returned);
  }
}

TEST_CASE("4b.32 A read does not look at keys outside its range", "[4b.32]") {
  step("write 300 keys, and lock each of them");
  std::string rows;
  for (int i = 100; i < 400; ++i)
    rows += "k" + std::to_string(i) + " put 2@4 x; k" + std::to_string(i) + " lock put 20 y;";
  const Table table(rows);
  const auto view = table.view();
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "scan [k250, k253) backwards" : "scan [k250, k253)");
    const CountingView counted(*view);
    const Scan scan{"k250", "k253", Timestamp{10}, 256, is_backward, {}};
    CHECK_ABOUT("mvcc.scan", read(counted, scan).rows.size() == 3);
    CHECK(counted.moves() <= 100);
  }
  step("read a key that is not there, and ask for its versions");
  const CountingView counted(*view);
  CHECK_ABOUT("mvcc.snapshot-read", read(counted, Get{"k1", Timestamp{10}, {}}) == Get::Answer{});
  CHECK_ABOUT("mvcc.snapshot-read", versions_since(counted, "k1", Timestamp{}).empty());
  CHECK(counted.moves() <= 20);
}
