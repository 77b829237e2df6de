// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: writes on a thread of their own, while the executor's thread collects the next ones.
#include <testkit/catch.hpp>

#include <patina/async/thread_offload.hpp>
#include <patina/future.hpp>
#include <patina/mvcc/group_commit.hpp>
#include <patina/storage/memory_engine.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using patina::Task;
using patina::storage::Batch;
using patina::storage::Family;

// Writes rows of its own one after the other, and reads each back.
static Task<int> writes(GroupCommit& group, const patina::storage::Engine& engine, int number) {
  int written = 0;
  for (int i = 0; i < 50; ++i) {
    const std::string key = std::to_string(number) + "/" + std::to_string(i);
    Batch batch;
    batch.put(Family::data, key, "1");
    const auto outcome = co_await group.write(std::move(batch));
    if (outcome.has_value() && engine.view()->get(Family::data, key) == "1") ++written;
  }
  co_return written;
}

TEST_CASE("4f.24 While one thread writes a group, another one collects the next", "[4f.24]") {
  step("16 tasks write 50 rows each, and read each row back");
  patina::RealTime time;
  patina::storage::MemoryEngine engine;
  patina::Executor executor(time);
  patina::ThreadOffload disk(executor);
  GroupCommit group(engine, disk);
  std::vector<Task<int>> tasks;
  for (int i = 0; i < 16; ++i) tasks.push_back(writes(group, engine, i));
  for (const int written : executor.block_on(patina::join_all(std::move(tasks))))
    CHECK(written == 50);
}
