// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4f in this file. Give each test a unique title and a unique tag, such as
// [4f.my7] or [4f.my-idea].
//
// A Holder is a task that acquires keys, and keeps them until let_go()
// (testkit/mvcc/latch_world.hpp).
//
// For group commit the test acts as the disk: an InTurn queues each write until you call run_one(),
// and a CountedEngine counts the writes.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counted_engine.hpp>
#include <testkit/mvcc/latch_world.hpp>

#include <patina/mvcc/group_commit.hpp>

#include <utility>

using testkit::step;

TEST_CASE("A task waits for a key until its holder lets go", "[4f.my1]") {
  testkit::LatchWorld world;
  testkit::Holder first(world.executor, world.latches, {"a"});
  testkit::Holder second(world.executor, world.latches, {"a"});
  CHECK_FALSE(second.holds());
  step("the first task lets go");
  first.let_go();
  CHECK(second.holds());
}

static patina::Task<> write_one_row(patina::mvcc::GroupCommit& writes) {
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::write, "a", "1");
  static_cast<void>(co_await writes.write(std::move(batch)));
}

TEST_CASE("A writer waits for the disk", "[4f.my2]") {
  patina::VirtualTime time;
  testkit::CountedEngine engine;
  patina::InTurn disk;
  patina::Executor executor(time);
  patina::mvcc::GroupCommit writes(engine, disk);
  const auto writer = executor.spawn(write_one_row(writes));
  executor.run_until_stalled();
  CHECK_FALSE(writer.is_finished());
  step("the disk finishes the write");
  disk.run_one();
  executor.run_until_stalled();
  CHECK(writer.is_finished());
  CHECK(engine.writes == 1);
}
