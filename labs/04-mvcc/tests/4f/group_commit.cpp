// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: one write for many batches. The disk is a memory whose writes are counted.
#include <patina/mvcc/group_commit.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counted_engine.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using patina::Executor;
using patina::JoinHandle;
using patina::Task;
using patina::storage::Batch;
using patina::storage::Family;

struct WriteWorld {
  patina::VirtualTime time;
  CountedEngine engine;
  patina::InTurn disk;
  Executor executor{time};
  std::optional<GroupCommit> writes{std::in_place, engine, disk};

  // A task that writes one row; its answer is the sentence of the error, if there is one.
  JoinHandle<std::string> put(std::string key, std::string value) {
    auto task = executor.spawn(write(*writes, std::move(key), std::move(value)));
    executor.run_until_stalled();
    return task;
  }
  std::string outcome(JoinHandle<std::string>& task) {
    return task.is_finished() ? executor.block_on(std::move(task)) : "still waits";
  }
  // The disk finishes the write that is under way.
  void finish_write() {
    disk.run_one();
    executor.run_until_stalled();
  }

 private:
  static Task<std::string> write(GroupCommit& writes, std::string key, std::string value) {
    Batch batch;
    batch.put(Family::data, std::move(key), std::move(value));
    const auto outcome = co_await writes.write(std::move(batch));
    co_return outcome.has_value() ? "written" : outcome.error().what;
  }
};

TEST_CASE(
    "4f.08 A batch is written at once if no write is in progress, and its task goes on when it is "
    "durable",
    "[4f.08]") {
  WriteWorld world;
  step("write a batch; the disk has not finished yet");
  auto first = world.put("a", "1");
  REQUIRE_ABOUT("store.one-sync", world.disk.size() == 1);
  CHECK_FALSE(first.is_finished());
  CHECK(world.engine.writes == 0);  // only the offload writes
  step("the disk finishes the write");
  world.finish_write();
  CHECK(first.is_finished());
  CHECK(world.engine.value("a") == "1");
}

TEST_CASE("4f.09 All batches that arrive during a write are written together by the next write",
          "[4f.09]") {
  WriteWorld world;
  std::vector<JoinHandle<std::string>> tasks;
  tasks.push_back(world.put("first", "1"));
  step("100 tasks come while the disk is busy");
  for (int i = 0; i < 100; ++i) tasks.push_back(world.put(std::to_string(i), "1"));
  CHECK(world.disk.size() == 1);
  world.finish_write();
  CHECK(tasks[0].is_finished());
  CHECK_ABOUT("store.durable-first", !tasks[1].is_finished());
  world.finish_write();
  for (const auto& task : tasks) CHECK(task.is_finished());
  CHECK(world.engine.writes == 2);
  CHECK(world.disk.size() == 0);
}

TEST_CASE("4f.10 If two batches write the same row, the later batch wins", "[4f.10]") {
  step("three batches write 1, 2 and 3 to one row; the last two share a write");
  WriteWorld world;
  std::vector<JoinHandle<std::string>> tasks;
  for (const char* const value : {"1", "2", "3"}) tasks.push_back(world.put("a", value));
  world.finish_write();
  CHECK(world.engine.value("a") == "1");
  world.finish_write();
  CHECK(world.engine.value("a") == "3");
}

TEST_CASE("4f.11 Each task learns whether the write with its batch has succeeded", "[4f.11]") {
  step("one batch is being written, and two more arrive");
  WriteWorld world;
  auto first = world.put("a", "1");
  auto second = world.put("b", "1");
  auto third = world.put("c", "1");
  world.finish_write();
  step("the disk is full from now on");
  world.engine.is_full = true;
  world.finish_write();
  CHECK(world.outcome(first) == "written");
  CHECK(world.outcome(second) == "the disk is full");
  CHECK(world.outcome(third) == "the disk is full");
}

TEST_CASE("4f.12 If a task is dropped, its batch and all others are still written", "[4f.12]") {
  WriteWorld world;
  std::optional first(world.put("a", "1"));
  std::optional second(world.put("b", "1"));
  auto third = world.put("c", "1");
  step("drop the task that came first, and the first of those that wait");
  first.reset();
  second.reset();
  while (world.disk.size() > 0) world.finish_write();
  CHECK(world.outcome(third) == "written");
  for (const char* const key : {"a", "b", "c"}) CHECK(world.engine.value(key) == "1");
  step("during another write, drop the only task that waits");
  auto fourth = world.put("d", "1");
  std::optional alone(world.put("e", "1"));
  alone.reset();
  while (world.disk.size() > 0) world.finish_write();
  CHECK(world.engine.value("e") == "1");
}

TEST_CASE("4f.13 When the store is closed, the current write ends, and no other begins",
          "[4f.13]") {
  step("one batch is being written, and another one waits; then destroy the GroupCommit");
  WriteWorld world;
  auto first = world.put("a", "1");
  auto second = world.put("b", "1");
  world.writes.reset();
  while (world.disk.size() > 0) world.finish_write();
  CHECK(world.outcome(first) == "written");
  REQUIRE(second.is_finished());
  CHECK(world.outcome(second) != "written");
  CHECK(world.engine.writes == 1);
  CHECK(world.engine.value("b") == "none");
}

// After an error a batch may be written or refused at once, but writes still do not overlap.
static void check_failing_writes() {
  step("begin again, with a full disk; a batch is being written");
  WriteWorld world;
  world.engine.is_full = true;
  std::vector<JoinHandle<std::string>> tasks;
  tasks.push_back(world.put("a", "1"));
  for (const char* const key : {"b", "c", "d"}) {
    step("another batch arrives");
    tasks.push_back(world.put(key, "1"));
    REQUIRE(world.disk.size() <= 1);
    if (world.disk.size() == 0) continue;
    step("the write in progress fails");
    world.finish_write();
  }
  testkit::step_about("store.own-outcome", "the remaining writes fail, and every task is answered");
  while (world.disk.size() > 0) world.finish_write();
  for (const auto& task : tasks) CHECK(task.is_finished());
}

TEST_CASE("4f.27 One write is in progress at a time, and each batch is in exactly one", "[4f.27]") {
  WriteWorld world;
  auto first = world.put("a", "1");
  auto second = world.put("b", "1");
  world.finish_write();
  step("a third batch arrives during the second write");
  auto third = world.put("c", "1");
  REQUIRE(world.disk.size() == 1);
  world.finish_write();
  REQUIRE(world.disk.size() == 1);
  world.finish_write();
  step("all is written; erase b directly in the engine, and write a fourth batch");
  Batch erase;
  erase.erase(Family::data, "b");
  REQUIRE(world.engine.write(erase).has_value());
  auto fourth = world.put("d", "1");
  REQUIRE(world.disk.size() == 1);
  world.finish_write();
  CHECK(world.engine.value("b") == "none");
  check_failing_writes();
}

TEST_CASE(
    "4f.28 Every task gets an answer, also after a write that has failed, and for an empty batch",
    "[4f.28]") {
  for (const bool is_full : {false, true}) {
    WriteWorld world;
    world.engine.is_full = is_full;
    step(is_full ? "a write will fail; meanwhile another batch arrives"
                 : "during a write an empty batch arrives");
    auto first = world.put("a", "1");
    Batch batch;
    if (is_full) batch.put(Family::data, "b", "1");
    auto second = world.executor.spawn(world.writes->write(batch));
    world.executor.run_until_stalled();
    while (world.disk.size() > 0) world.finish_write();
    REQUIRE(second.is_finished());
    CHECK(world.executor.block_on(std::move(second)).has_value() == !is_full);
  }
}
