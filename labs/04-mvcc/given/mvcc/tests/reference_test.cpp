// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests extra guarantees that the reference solution gives. These tests are worth no points,
// because earlier releases did not have these guarantees.
#include <patina/mvcc/collect_garbage.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>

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

TEST_CASE("reference: a Prewrite that is sent again carries a fresh time to live") {
  MvccWorld world;
  auto transaction = world.run(testkit::subject::Transaction::begin(world.wire)).value();
  transaction.put("a", "1");
  world.wire.delay = 2s;
  world.wire.on_request = [&](const Request& request, int) {
    const auto* const sent = std::get_if<Prewrite>(&request);
    if (sent == nullptr) return Wire::arrives;
    const auto fresh_ttl = world.now() + TransactionOptions().ttl;
    CHECK(sent->ttl_ms == static_cast<std::uint64_t>(fresh_ttl.count()));
    return world.wire.count<Prewrite>() < 2 ? Wire::lose_request : Wire::arrives;
  };
  world.run(transaction.commit());
  CHECK(world.wire.count<Prewrite>() == 3);
}

TEST_CASE("reference: a Prewrite names no blockers beside a conflict") {
  MvccWorld world;
  Prewrite late{world.store.timestamp_now(), "a", {}, 1000, false};
  for (const std::string key : {"a", "b", "c"}) {
    const Mutation write{LockKind::put, key, "1"};
    const bool commits = key == "b";
    const Prewrite other{world.store.timestamp_now(), key, {write}, 1000, commits};
    REQUIRE(world.store.execute_now(other).has_value());
    late.mutations.push_back(write);
  }
  const Prewrite::Answer answer = world.run(ask(world.store, late)).value();
  CHECK(answer.conflict.has_value());
  CHECK(answer.blockers.empty());
}

}  // namespace reference_test
