// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: spurious wakeups, in which a task is polled while it still waits for a latch or a write.
#include <patina/mvcc/group_commit.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/restless.hpp>

#include <chrono>
#include <utility>

using namespace testkit;
using namespace std::chrono_literals;

TEST_CASE("4f.33 A spurious wake-up gives a task no key, and does not cost it its place",
          "[4f.33]") {
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a"});
  step("a is held; a second and a third task ask for it, and the second is polled every 10 ms");
  auto second = world.executor.spawn(restless(world.latches.acquire({"a"})));
  world.executor.run_until_stalled();
  const Holder third(world.executor, world.latches, {"a"});
  world.executor.block_on(patina::sleep_for(55ms));
  REQUIRE_FALSE(second.is_finished());
  step("the first task lets go");
  first.let_go();
  REQUIRE(second.is_finished());
  CHECK_FALSE(third.holds());
  step("the second task lets go");
  static_cast<void>(world.executor.block_on(std::move(second)));
  world.executor.run_until_stalled();
  CHECK(third.holds());
}

TEST_CASE("4f.34 A spurious wake-up neither ends a write nor repeats it", "[4f.34]") {
  testkit::NotedEngine engine;
  patina::VirtualTime time;
  patina::InTurn disk;
  patina::Executor executor(time);
  patina::mvcc::GroupCommit writes(engine, disk);
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::data, "a", "1");
  step("a task writes a batch, and is polled every 10 ms while the disk works");
  const auto writing = executor.spawn(restless(writes.write(std::move(batch))));
  executor.block_on(patina::sleep_for(55ms));
  CHECK_FALSE(writing.is_finished());
  REQUIRE(disk.size() == 1);
  step("the write ends");
  disk.run_one();
  executor.run_until_stalled();
  CHECK(writing.is_finished());
  CHECK(disk.size() == 0);
}
