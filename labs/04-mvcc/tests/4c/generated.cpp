// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: requests with thousands of keys.
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;

TEST_CASE("4c.34 A large request handles all keys, and takes no more work for each", "[4c.34]") {
  check_work([](Meter& meter) {
    Prewrite first{Timestamp{10}, "k0", {}, 1000, false};
    Commit second{Timestamp{10}, Timestamp{20}, {}};
    for (int i = 0; i < meter.size(); ++i)
      first.mutations.push_back({LockKind::put, second.keys.emplace_back(numbered("k", i)), "x"});
    Prewrite rival = first;
    rival.start = Timestamp{30};
    rival.is_whole = true;
    testkit::mvcc::Table table;
    const auto expect = [&](const char* what, std::size_t rows_per_key, const auto& rule) {
      const auto view = table.view();
      decltype(rule(*view)) result;
      meter.all(what, [&] { result = rule(*view); });
      step(what);
      REQUIRE(result.batch.changes().size() >= rows_per_key * second.keys.size());
      return table.apply(result);
    };
    expect("prewrite", 1, [&](auto& view) { return prewrite(view, first, {}); });
    expect("prewrite again", 0, [&](auto& view) { return prewrite(view, first, {}); });
    const auto at_once = [&](auto& view) { return prewrite(view, rival, {}); };
    REQUIRE(expect("meet the locks", 0, at_once).blockers.size() == second.keys.size());
    expect("commit", 2, [&](auto& view) { return commit(view, second); });
    expect("commit again", 0, [&](auto& view) { return commit(view, second); });
    REQUIRE(expect("commit in one phase", 1, at_once).committed.has_value());
  });
}
