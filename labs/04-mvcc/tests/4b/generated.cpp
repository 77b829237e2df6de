// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: reads of thousands of rows and records.
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;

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
