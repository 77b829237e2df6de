// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: ranges of keys at a moment.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/scan.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

// "a=x b? c=y": a key with a lock in the way is followed by a question mark.
std::string text_of(const std::vector<Scan::Row>& rows) {
  std::string text;
  for (const Scan::Row& row : rows)
    text += (text.empty() ? "" : " ") + row.key + (row.blocker ? "?" : "=" + row.value);
  return text;
}

std::string scan(const Table& table, const Scan& range) {
  step("scan from \"" + range.begin + "\" to " +
       (range.end ? "\"" + *range.end + "\"" : "the end") + " at " + to_string(range.at) +
       (range.is_backward ? ", backwards" : ""));
  const Scan::Answer answer = read(*table.view(), range);
  CHECK_FALSE(answer.has_more);
  return text_of(answer.rows);
}

Scan range(std::string begin, std::optional<std::string> end, Timestamp at, bool is_backward) {
  Scan scan;
  scan.begin = std::move(begin);
  scan.end = std::move(end);
  scan.at = at;
  scan.is_backward = is_backward;
  return scan;
}

}  // namespace

TEST_CASE("4b.12 A scan gives the keys of a range with their values at its timestamp", "[4b.12]") {
  const Table table(
      "a put 2@4 1; b put 2@4 2; b put 10@20 3; c erase 2@4; d put 10@20 4; e put 2@4 5;"
      "e rollback 10; f rollback 2");
  const auto forwards = [&](const std::string& begin, std::optional<std::string> end,
                            std::uint64_t at) {
    return scan(table, range(begin, std::move(end), Timestamp{at}, false));
  };
  CHECK(forwards("", std::nullopt, 4) == "a=1 b=2 e=5");
  CHECK(forwards("", std::nullopt, 20) == "a=1 b=3 d=4 e=5");
  CHECK(forwards("", std::nullopt, 3) == "");
  CHECK(forwards("b", "e", 20) == "b=3 d=4");
  CHECK(forwards("b", "b", 20) == "");
  CHECK(forwards("aa", "bb", 20) == "b=3");
  CHECK(forwards("e", "a", 20) == "");
}

TEST_CASE("4b.13 A scan backwards gives the same rows in the opposite order", "[4b.13]") {
  const Table table(
      "a put 2@4 1; b put 2@4 2; b put 10@20 3; b put 30@40 9; c erase 2@4; d lock put 6 x;"
      "e put 2@4 5; f lock put 30 y; g put 2@4 7; h put 30@40 8");
  const std::vector<std::optional<std::string>> ends = {std::nullopt, "", "b", "c", "d", "e", "z"};
  for (const std::uint64_t at : {3, 4, 20, 50})
    for (const std::string begin : {"", "a", "b", "bb", "d", "h", "z"})
      for (const auto& end : ends) {
        const std::string text = scan(table, range(begin, end, Timestamp{at}, false));
        std::vector<Scan::Row> rows =
            read(*table.view(), range(begin, end, Timestamp{at}, true)).rows;
        step("scan the same range backwards, and reverse its rows");
        std::reverse(rows.begin(), rows.end());
        CHECK(text_of(rows) == text);
      }
  CHECK(scan(table, range("", std::nullopt, Timestamp{20}, true)) == "g=7 e=5 d? b=3 a=1");
}

TEST_CASE("4b.14 If a lock blocks a key, the scan says so in its row, and goes on", "[4b.14]") {
  const Table table("a put 2@4 1; b put 2@4 2; b lock put 10 x; c lock put 10 y; d put 2@4 4");
  for (const bool is_backward : {false, true}) {
    Scan scan = range("", std::nullopt, Timestamp{20}, is_backward);
    step(is_backward ? "backwards" : "forwards");
    CHECK(text_of(read(*table.view(), scan).rows) ==
          (is_backward ? "d=4 c? b? a=1" : "a=1 b? c? d=4"));
    step("scan with a request that names the lock's transaction");
    scan.passes = {Timestamp{10}};
    CHECK(text_of(read(*table.view(), scan).rows) == (is_backward ? "d=4 b=2 a=1" : "a=1 b=2 d=4"));
    step("scan at a timestamp before the lock's start");
    CHECK(text_of(read(*table.view(), range("", std::nullopt, Timestamp{8}, is_backward)).rows) ==
          (is_backward ? "d=4 b=2 a=1" : "a=1 b=2 d=4"));
  }
  step("scan at `newest`: unlike a Get, a scan is blocked by the lock on the primary key a, too");
  const Table locked("a put 2@4 1; a lock put 10 x; b put 2@4 2; b lock put 10 x");
  CHECK(text_of(read(*locked.view(), range("", std::nullopt, newest, false)).rows) == "a? b?");
  for (const bool is_backward : {false, true})
    for (const std::string& end : {std::string("b"), std::string("a\0", 2)}) {
      step("the same for one row of [a, " + testkit::mvcc::printable(end) +
           (is_backward ? "), backwards" : ")"));
      CHECK(text_of(read(*locked.view(), Scan{"a", end, newest, 1, is_backward, {}}).rows) == "a?");
    }
}

TEST_CASE("4b.15 The pages of a scan together give the whole range, whatever their size",
          "[4b.15]") {
  Table table("c erase 2@4; f lock put 6 x; z erase 2@4");
  for (const char key : {'a', 'b', 'd', 'e', 'g'}) table.add(std::string(1, key) + " put 2@4 v");
  for (const std::uint64_t limit : {1, 2, 5, 6, 7}) {
    step("pages of " + std::to_string(limit));
    Scan page = range("", std::nullopt, Timestamp{10}, false);
    page.limit = limit;
    std::string text;
    for (int count = 0; count < 10; ++count) {
      const Scan::Answer answer = read(*table.view(), page);
      CHECK(answer.rows.size() <= limit);
      if (!answer.rows.empty()) text += text_of(answer.rows) + " ";
      if (!answer.has_more) break;
      REQUIRE_FALSE(answer.rows.empty());
      page.begin = answer.rows.back().key + '\0';
    }
    CHECK(text == "a=v b=v d=v e=v f? g=v ");
  }
}

static void check_moves(const Table& table, std::uint64_t at, std::size_t rows, int moves_max) {
  const auto view = table.view();
  for (const bool is_backward : {false, true}) {
    step("scan at " + std::to_string(at) + (is_backward ? ", backwards" : ""));
    const testkit::mvcc::CountingView counted(*view);
    const Scan all = range("", std::nullopt, Timestamp{at}, is_backward);
    CHECK_ABOUT("mvcc.scan", read(counted, all).rows.size() == rows);
    CHECK(counted.moves() <= moves_max);
  }
}

TEST_CASE("4b.16 The work of a scan grows with the number of keys, not with their versions",
          "[4b.16]") {
  step("write 300 versions of each of 10 keys");
  Table table;
  for (char key = 'a'; key < 'k'; ++key)
    for (int i = 1; i <= 300; ++i)
      table.add(std::string(1, key) + " put " + std::to_string(4 * i) + "@" +
                std::to_string(4 * i + 2) + " v");
  for (const std::uint64_t at : {6, 600, 5000}) check_moves(table, at, 10, 150);
  check_moves(table, 2, 0, 250);
  step("at 2000 b is locked, d is erased, and a write of f is rolled back");
  table.add("b lock put 2000 x; d erase 1998@2000; f rollback 2000");
  check_moves(table, 600, 10, 250);
  check_moves(table, 5000, 9, 250);
}

TEST_CASE("4b.28 An empty value is a value, and an empty key is a key", "[4b.28]") {
  Table table("a put 2@4 x*0");
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::write, encode_version("", Timestamp{4}),
            encode(Record{RecordKind::put, Timestamp{2}, "1"}));
  table.write(batch);
  step("read a, whose value is empty, and the empty key");
  CHECK(read(*table.view(), Get{"a", Timestamp{10}, {}}) == Get::Answer{"", {}});
  CHECK(read(*table.view(), Get{"", Timestamp{10}, {}}) == Get::Answer{"1", {}});
  table.add(std::string("a\0", 2) + " put 2@4 2");
  const auto rows = [&](bool is_backward) {
    return testkit::mvcc::printable(scan(table, range("", {}, Timestamp{10}, is_backward)));
  };
  CHECK_ABOUT("mvcc.scan", rows(false) == "=1 a= a\\00=2");
  CHECK_ABOUT("mvcc.scan", rows(true) == "a\\00=2 a= =1");
}

TEST_CASE(
    "4b.29 A scan is blocked from a lock's min_commit on, and its row holds the key and the lock",
    "[4b.29]") {
  Table table("b put 2@4 old");
  const Lock lock{LockKind::erase, "a", Timestamp{10}, 700, Timestamp{31}, {}};
  table.add_lock("b", lock);
  for (const bool is_backward : {false, true}) {
    step("transaction 10 has locked b, and commits at 31 or later");
    CHECK(scan(table, range("", {}, Timestamp{30}, is_backward)) == "b=old");
    step("scan at 31");
    const auto rows = read(*table.view(), range("", {}, Timestamp{31}, is_backward)).rows;
    REQUIRE(rows.size() == 1);
    CHECK(rows[0].blocker == Blocker{"b", lock});
  }
}

TEST_CASE("4b.30 A full page has more, also if the next row is a lock, or the limit is 0",
          "[4b.30]") {
  const Table table("a lock put 6 x; b put 2@4 1; c lock put 6 x");
  for (const bool is_backward : {false, true})
    for (const std::uint64_t limit : {0, 1, 2}) {
      step("ask for " + std::to_string(limit) + " of three rows; the first and the last are locks" +
           (is_backward ? "; backwards" : ""));
      Scan page = range("", {}, Timestamp{10}, is_backward);
      page.limit = limit;
      const Scan::Answer answer = read(*table.view(), page);
      CHECK(answer.rows.size() == limit);
      CHECK(answer.has_more);
    }
}
