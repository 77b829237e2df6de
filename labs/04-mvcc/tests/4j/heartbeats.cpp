// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4j: a collector that waits for a lock which is always about to expire.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/restless.hpp>
#include <testkit/mvcc/subject_collector.hpp>

#include <chrono>
#include <utility>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

TEST_CASE("4j.24 Heartbeats prolong a lock, but not the patience of the collector", "[4j.24]") {
  MvccWorld world;
  const Prewrite old{world.store.timestamp_now(), "a", {{LockKind::put, "a", "1"}}, 1000, false};
  REQUIRE(world.store.execute_now(old).has_value());
  const Timestamp safepoint = world.store.timestamp_now();
  step("collect with 5 s of patience; twice a second, a heartbeat gives an old lock 1 s to live");
  auto collecting =
      world.executor.spawn(restless(subject::collect_garbage(world.wire, safepoint, 5s)));
  for (std::uint64_t now_ms = 500; now_ms <= 12'000; now_ms += 500) {
    world.run(patina::sleep_for(500ms));
    REQUIRE(world.store.execute_now(Heartbeat{"a", old.start, now_ms + 1000}).has_value());
    if (now_ms < 4000) REQUIRE_FALSE(collecting.is_finished());
  }
  step("after 12 s the collector has given up");
  REQUIRE(collecting.is_finished());
  const auto removed = world.run(std::move(collecting));
  CHECK_FALSE(removed.has_value());
  CHECK_ABOUT("client.alive", world.locks() == 1);
}
