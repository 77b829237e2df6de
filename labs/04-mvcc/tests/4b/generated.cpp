// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: reads of thousands of rows and records, and reads of random rows.
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_table.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnTable;

TEST_CASE("4b.34 A long answer is complete, and takes no more work for each row", "[4b.34]") {
  check_work([](Meter& meter) {
    const std::size_t size = meter.size();
    std::string rows = "a put 1@2 old";
    for (std::size_t i = 0; i < size; ++i)
      rows += numbered("; a rollback ", 10 + i) + numbered("; e", i) + " erase 1@2" +
              numbered("; k", i) + (i % 3 == 0 ? " lock put 5 x" : " put 1@2 x");
    const testkit::mvcc::Table table(rows);
    const auto view = table.view();
    const Timestamp at{100'000};
    for (const bool is_backward : {false, true}) {
      const Scan scan{"", std::nullopt, at, UINT64_MAX, is_backward, {}};
      meter.all("scan", [&] { REQUIRE(read(*view, scan).rows.size() == size + 1); });
    }
    meter.all("read past rollbacks", [&] {
      REQUIRE(read(*view, Get{"a", at, {}}).value == "old");
    });
    meter.all("versions_since",
              [&] { REQUIRE(versions_since(*view, "a", Timestamp{5}).size() == size); });
  });
}

static Scan draw_scan(const DrawnTable& rows, Dice& dice) {
  Scan scan;
  scan.at = rows.at(static_cast<int>(dice.below(7)) - 3);
  if (dice.one_in(2)) scan.at = rows.at(400);
  scan.limit = dice.size(300);
  if (dice.one_in(2)) scan.limit = rows.unit;
  scan.is_backward = dice.one_in(2);
  const std::string& some_key = rows.names[dice.below(rows.names.size())];
  if (dice.one_in(3)) scan.begin = some_key;
  if (dice.one_in(3)) scan.end = std::max(scan.begin, rows.odd.name);
  scan.passes.assign(dice.size(300), rows.at(1));
  if (!scan.passes.empty() && dice.one_in(2)) {
    const std::size_t place = dice.below(scan.passes.size());
    step(numbered("the reader has this transaction in passes, at index ", place));
    scan.passes[place] = rows.start;
  }
  return scan;
}

static bool blocks_reader(const DrawnTable& rows, const DrawnTable::Key& key, const Scan& scan) {
  if (key.fate == DrawnTable::blocked) return scan.at > rows.at(-1);
  const bool is_passed = std::ranges::count(scan.passes, rows.start) > 0;
  return key.fate == DrawnTable::locked && scan.at > rows.start && !is_passed;
}

// Empty: the key has no value.
static std::string visible_value(const DrawnTable& rows, const DrawnTable::Key& key, Timestamp at) {
  if (key.fate == DrawnTable::overwritten && at >= rows.at(3)) return "";
  if (key.fate == DrawnTable::committed && at >= rows.at(2))
    return testkit::mvcc::long_text(key.value);
  return key.name == rows.odd.name && at >= rows.at(-2) ? "old" : "";
}

// Returns the keys that have a value or a blocker.
static std::vector<Scan::Row> check_gets(const DrawnTable& rows, const Scan& scan) {
  step("get each key at " + DrawnTable::show(scan.at));
  const auto view = rows.table.view();
  std::vector<Scan::Row> found;
  for (const DrawnTable::Key& key : rows.keys) {
    const Get::Answer got = read(*view, Get{key.name, scan.at, scan.passes});
    REQUIRE_ABOUT("mvcc.lock-in-the-way",
                  got.blocker.has_value() == blocks_reader(rows, key, scan));
    if (got.blocker) {
      found.push_back({key.name, "", got.blocker});
      continue;
    }
    REQUIRE(got.value.value_or("") == visible_value(rows, key, scan.at));
    if (got.value) found.push_back({key.name, *got.value, std::nullopt});
  }
  return found;
}

TEST_CASE("4b.35 Reads are right with any keys, timestamps, limits and passes", "[4b.35]") {
  check_cases(200, [](Dice& dice) {
    const DrawnTable rows(dice, static_cast<DrawnTable::Fate>(1 + dice.below(5)));
    const Scan scan = draw_scan(rows, dice);
    std::vector<Scan::Row> expected = check_gets(rows, scan);
    std::erase_if(expected, [&](const Scan::Row& row) {
      return row.key < scan.begin || (scan.end && row.key >= *scan.end);
    });
    std::ranges::sort(expected, {}, &Scan::Row::key);
    if (scan.is_backward) std::ranges::reverse(expected);
    const std::size_t rows_in_range = expected.size();
    expected.resize(std::min<std::uint64_t>(rows_in_range, scan.limit));

    const std::string range = testkit::mvcc::printable(scan.begin + ", " + scan.end.value_or(""));
    step_about("mvcc.scan", "scan [" + range + numbered("), limit ", scan.limit) +
                                (scan.is_backward ? ", backwards" : ""));
    const Scan::Answer answer = read(*rows.table.view(), scan);
    REQUIRE(by_field(answer.rows) == by_field(expected));
    if (rows_in_range != scan.limit) REQUIRE(answer.has_more == (rows_in_range > scan.limit));
  });
}
