// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f, hidden: tasks that come, go and are dropped at random.
#include <patina/mvcc/group_commit.hpp>
#include <testkit/catch.hpp>

#include <patina/base/random.hpp>
#include <patina/future.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/mvcc/slow_store.hpp>
#include <testkit/mvcc/transactions.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using patina::Task;
using patina::base::Random;
using patina::storage::Batch;
using patina::storage::Family;
using Keys = std::vector<std::string>;

TEST_CASE("4f.h01 Tasks come, go and are dropped: no two hold a key, and at last nobody waits",
          "[4f.h01]") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    step("120 tasks ask for up to 4 of 8 keys, and some are dropped; seed " + std::to_string(seed));
    Random random(seed);
    LatchWorld world;
    std::vector<std::pair<Keys, std::unique_ptr<Holder>>> tasks;
    for (int i = 0; i < 120; ++i) {
      Keys keys;
      for (std::uint64_t n = 1 + random.below(4); n > 0; --n)
        keys.push_back(std::to_string(random.below(8)));
      tasks.emplace_back(keys, std::make_unique<Holder>(world.executor, world.latches, keys));
      if (random.chance(1, 2)) {
        const auto gone = tasks.begin() + static_cast<std::ptrdiff_t>(random.below(tasks.size()));
        gone->second->drop();
        tasks.erase(gone);
      }
      std::set<std::string> held;
      for (const auto& [wanted, task] : tasks)
        for (const std::string& key : std::set<std::string>(wanted.begin(), wanted.end()))
          if (task->holds()) REQUIRE(held.insert(key).second);
    }
    step("drop one holder after the other: some task always holds its keys");
    // Some task always holds all its keys; which one it is depends on how the latches queue.
    while (!tasks.empty()) {
      const auto holder = std::find_if(tasks.begin(), tasks.end(),
                                       [](const auto& task) { return task.second->holds(); });
      REQUIRE_ABOUT("store.dropped-waiter", (holder != tasks.end()));
      holder->second->drop();
      tasks.erase(holder);
    }
  }
}

// A row with a value, written together with others.
static Task<> write(GroupCommit& group, std::string key, std::string value, int& failed) {
  Batch batch;
  batch.put(Family::data, std::move(key), std::move(value));
  const auto outcome = co_await group.write(std::move(batch));
  if (!outcome.has_value()) ++failed;
}

TEST_CASE("4f.h02 However batches are grouped, the rows are those of one after the other",
          "[4f.h02]") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    step("100 batches write 10 rows, and the disk finishes at random; seed " +
         std::to_string(seed));
    Random random(seed);
    patina::VirtualTime time;
    CountedEngine engine;
    patina::Executor executor(time);
    patina::InTurn disk;
    GroupCommit group(engine, disk);
    std::map<std::string, std::string> rows;
    int failed = 0;
    for (int i = 0; i < 100; ++i) {
      const std::string key = std::to_string(random.below(10)), value = std::to_string(i);
      rows[key] = value;
      executor.spawn(write(group, key, value, failed)).detach();
      executor.run_until_stalled();
      if (random.chance(1, 5) && disk.size() > 0) disk.run_one();
    }
    while (disk.size() > 0) disk.run_one();
    executor.run_until_stalled();
    for (const auto& [key, value] : rows) REQUIRE(engine.value(key) == value);
    REQUIRE_ABOUT("store.own-outcome", failed == 0);
    REQUIRE_ABOUT("store.one-sync", engine.writes < 60);
  }
}

TEST_CASE("4f.h03 After an error every later write learns of it, and nobody waits for ever",
          "[4f.h03]") {
  StoreWorld world;
  CHECK(world.run(put_all(world.store, {"a"}, "1")).kind == TransactionOutcome::committed);
  step("the disk is full from now on, and ten clients write");
  world.engine.is_full = true;
  std::vector<Task<TransactionOutcome>> clients;
  for (int i = 0; i < 10; ++i) clients.push_back(put_all(world.store, {std::to_string(i)}, "2"));
  for (const TransactionOutcome& outcome : world.run(patina::join_all(std::move(clients))))
    CHECK(outcome.kind == TransactionOutcome::undetermined);
  CHECK(world.run(read_all(world.store, {"a"})) == "1");
}

TEST_CASE("4f.h04 A hundred clients count on ten counters, and share most of their writes",
          "[4f.h04]") {
  step("100 clients add 1 to one of 10 counters");
  StoreWorld world;
  std::vector<Task<TransactionOutcome>> clients;
  for (int i = 0; i < 100; ++i) clients.push_back(add_one(world.store, std::to_string(i % 10)));
  for (const TransactionOutcome& outcome : world.run(patina::join_all(std::move(clients))))
    CHECK_ABOUT("store.isolated", outcome.kind == TransactionOutcome::committed);
  for (int i = 0; i < 10; ++i)
    CHECK_ABOUT("store.isolated", world.run(read_all(world.store, {std::to_string(i)})) == "10");
  CHECK(world.engine.writes <= 80);
}
