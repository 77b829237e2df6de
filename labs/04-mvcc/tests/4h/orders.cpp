// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h: what arrives in another order, or at the same time.
#include <testkit/catch.hpp>

#include <patina/async/offload.hpp>
#include <patina/mvcc/store.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/spin_limit.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_async.hpp>

#include <array>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Task;

namespace {

const std::array<std::string, 3> keys = {"a", "b", "c"};

Task<std::string> read_all(Service& service) {
  auto transaction = co_await subject::Transaction::begin(service);
  std::string text;
  for (const std::string& key : keys) {
    const auto value = co_await transaction->get(key);
    text += value.has_value() ? value->value_or("-") : "?";
  }
  co_return text;
}

// The part of an async commit of all keys that goes to one of them.
Prewrite part_of(Timestamp start, const std::string& key) {
  return {start, "a", {{LockKind::put, key, "2"}}, 1000, false, std::vector<std::string>{"b", "c"},
          newest};
}

// The prewrite of each key arrives just before the reader's question of that number. returns what
// the reader has seen, and what the next one sees.
std::pair<std::string, std::string> meet(const std::array<int, 3>& before, bool is_late) {
  MvccWorld world;
  limit_spinning(world, world.wire);
  subject::AsyncCommits reader(world.wire, world.executor);
  const Timestamp start = world.store.timestamp_now();
  if (is_late) world.run(patina::sleep_for(1min));
  const auto arrive = [&](std::size_t i) {
    REQUIRE(world.store.execute_now(part_of(start, keys[i])).has_value());
  };
  int questions = 0;
  world.wire.on_request = [&](const Request&, int number) {
    for (std::size_t i = 0; i < keys.size(); ++i)
      if (before[i] == number) arrive(i);
    questions = number + 1;
    return Wire::arrives;
  };
  const std::string seen = world.run(read_all(reader));
  world.wire.on_request = nullptr;
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (before[i] >= questions) arrive(i);
  world.run(patina::sleep_for(1min));
  const std::string later = world.run(read_all(reader));
  CHECK(world.run(read_all(reader)) == later);
  CHECK(world.locks() == 0);
  return {seen, later};
}

}  // namespace

TEST_CASE(
    "4h.19 In whatever order prewrites and status requests arrive, all keys have the same outcome",
    "[4h.19]") {
  int committed = 0;
  for (int order = 0; order < 2 * 6 * 6 * 6; ++order) {
    const std::array<int, 3> before = {order / 2 % 6, order / 12 % 6, order / 72};
    step("the prewrites of a, b and c arrive before the reader's requests " +
         std::to_string(before[0]) + ", " + std::to_string(before[1]) + " and " +
         std::to_string(before[2]) + (order % 2 == 1 ? ", after their time to live" : ""));
    const auto [seen, later] = meet(before, order % 2 == 1);
    const bool is_whole = (seen == "---" || seen == "222") && (later == "---" || later == "222");
    const bool is_gone = seen == "222" && later != "222";
    testkit::check(is_whole && !is_gone,
                   "each reader sees all writes or none, and a later one no less; but one sees " +
                       seen + ", and the next one " + later);
    committed += later == "222" ? 1 : 0;
  }
  step("some were committed, and some were not");
  CHECK(committed > 0);
  CHECK(committed < 2 * 6 * 6 * 6);
}

TEST_CASE("4h.20 A reader that comes while the locks are on their way to the disk waits for them",
          "[4h.20]") {
  patina::VirtualTime time;
  DriverTimeOfDay day(time);
  testkit::NotedEngine engine;
  patina::InTurn disk;
  patina::Executor executor(time);
  Store store(executor, engine, disk, day);
  const auto now = [&] { return *executor.block_on(store.timestamp()); };
  const Timestamp start = now();
  auto prewrite = executor.spawn(store.call(part_of(start, "b")));
  executor.run_until_stalled();
  REQUIRE(disk.size() == 1);
  step("one reader reads after the promised commit timestamp, and one before it");
  auto reader = executor.spawn(store.call(Get{"b", now(), {}}));
  auto earlier = executor.spawn(store.call(Get{"b", start, {}}));
  executor.run_until_stalled();
  CHECK_FALSE(reader.is_finished());
  CHECK(earlier.is_finished());
  disk.run();
  const auto answer = executor.block_on(std::move(reader));
  CHECK(std::get<Get::Answer>(*answer).blocker.has_value());
}
