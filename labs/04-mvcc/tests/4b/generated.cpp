// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: reads of thousands of rows and records.
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_rows.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnRows;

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

TEST_CASE("4b.35 Reads are right with any keys, timestamps, limits and passes", "[4b.35]") {
  using enum DrawnRows::Fate;
  Dice dice(seed());
  for (int round = 0; round < 200; ++round) {
    DrawnRows it(dice, static_cast<DrawnRows::Fate>(1 + round % 5));
    const auto view = it.table.view();
    const int moment = dice.one_in(2) ? 400 : static_cast<int>(dice.below(7)) - 3;
    Scan scan{"", {}, it.at(moment), dice.one_in(2) ? it.unit : dice.size(300), dice.one_in(2), {}};
    if (dice.one_in(3)) scan.begin = it.names[dice.below(it.names.size())];
    if (dice.one_in(3)) scan.end = std::max(scan.begin, it.odd.name);
    scan.passes.assign(dice.size(300), it.at(1));
    const bool passes = !scan.passes.empty() && dice.one_in(2);
    if (passes) scan.passes[dice.below(scan.passes.size())] = it.start;
    step("get each key, and scan, at " + to_string(scan.at) + numbered(", limit ", scan.limit));
    std::vector<Scan::Row> rows;
    for (const auto& [name, written, fate] : it.keys) {
      std::string value = name == it.odd.name && moment >= -2 ? "old" : "";
      if (fate == committed && moment >= 2) value = testkit::mvcc::long_text(written);
      const bool blocks = fate == locked ? moment > 0 && !passes : fate == blocked && moment >= 0;
      if (blocks || (fate == overwritten && moment >= 3)) value.clear();
      const Get::Answer got = read(*view, Get{name, scan.at, scan.passes});
      REQUIRE(got.blocker.has_value() == blocks);
      if (!blocks) REQUIRE(got.value.value_or("") == value);
      if ((blocks || got.value) && name >= scan.begin && (!scan.end || name < *scan.end))
        rows.push_back({name, value, got.blocker});
    }
    std::ranges::sort(rows, {}, &Scan::Row::key);
    if (scan.is_backward) std::ranges::reverse(rows);
    const Scan::Answer answer = read(*view, scan);
    if (rows.size() != scan.limit) REQUIRE(answer.has_more == (rows.size() > scan.limit));
    rows.resize(std::min<std::uint64_t>(rows.size(), scan.limit));
    REQUIRE(answer.rows == rows);
  }
}
