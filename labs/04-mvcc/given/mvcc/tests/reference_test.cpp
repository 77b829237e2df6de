// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that the reference solution of 4j renews its patience with each page. The contract
// recommends this without demanding it, so the test gives no points.
#include <patina/mvcc/collect_garbage.hpp>
#include <testkit/mvcc/mvcc_world.hpp>

#include <catch2/catch.hpp>

namespace reference_test {

using namespace patina::mvcc;
using namespace std::chrono_literals;
using testkit::MvccWorld;
using testkit::Wire;

TEST_CASE("reference: a collection survives a lost request on each page, however long it takes") {
  MvccWorld world;
  Prewrite rows{world.store.timestamp_now(), "0", {}, 1000, true};
  for (std::uint64_t i = 0; i < 2 * Collect().limit; ++i)
    rows.mutations.push_back({LockKind::erase, std::to_string(i), ""});
  REQUIRE(world.store.execute_now(rows).has_value());
  world.wire.delay = 1s;
  world.wire.on_request = [](const Request&, int number) {
    return number % 2 == 0 ? Wire::lose_request : Wire::arrives;
  };
  const auto removed = world.run(collect_garbage(world.wire, world.store.timestamp_now(), 1500ms));
  REQUIRE(removed.has_value());
  CHECK(*removed == rows.mutations.size());
}

}  // namespace reference_test
