// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: requests with thousands of keys.
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;

TEST_CASE("4d.34 A large request handles all keys, and takes no more work for each", "[4d.34]") {
  check_work([](Meter& meter) {
    std::vector<std::string> keys;
    std::string rows = "a put 10@11 x";
    for (int i = 0; i < meter.size(); ++i)
      rows += "; " + keys.emplace_back(numbered("k", i)) + " lock put 10 x" +
              numbered("; a rollback ", 20 + i);
    const testkit::mvcc::Table table(rows);
    const auto view = table.view();
    const Timestamp start{10};
    const auto expect = [&](std::size_t rows_per_key, const auto& result) {
      REQUIRE(result.batch.changes().size() >= rows_per_key * keys.size());
    };
    meter.all("roll back locks", [&] { expect(2, rollback(*view, {start, keys})); });
    meter.all("roll back without locks", [&] { expect(1, rollback(*view, {Timestamp{5}, keys})); });
    for (const auto commit : {std::optional(Timestamp{11}), std::optional<Timestamp>()})
      meter.all("resolve", [&] { expect(2, resolve(*view, {start, commit, keys})); });
    meter.all("find a commit below many records", [&] {
      REQUIRE(rollback(*view, {start, {"a"}}).answer.committed == Timestamp{11});
    });
  });
}
