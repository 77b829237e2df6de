// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: what the operations of latches and of group commit cost.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/mvcc/write_world.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;

TEST_CASE("4f.31 A request gets no slower with more held keys or waiting batches", "[4f.31]") {
  check_work([](Meter& meter) {
    LatchWorld world;
    std::deque<Holder> holders;
    Holder::Keys keys;
    meter.each("acquire a key", [&](int i) {
      keys.push_back(numbered("k", i));
      holders.emplace_back(world.executor, world.latches, Holder::Keys{keys.back()});
    });
    meter.each("release a key", [&](int i) { holders[i].drop(); });
    meter.all("acquire many keys", [&] { Holder(world.executor, world.latches, keys).drop(); });
    LastWriteWorld writes;
    meter.each("add a batch", [&](int i) { writes.put(i); });
    meter.all("write the group", [&] { writes.finish_all(); });
  });
}

TEST_CASE("4f.32 A store keeps nothing of released keys and written batches", "[4f.32]") {
  LatchWorld world;
  const Holder lasting(world.executor, world.latches, {"held"});
  const auto contend = [&](const std::string& key) {
    Holder first(world.executor, world.latches, {key});
    const Holder second(world.executor, world.latches, {key});
    const Holder third(world.executor, world.latches, {key, "held"});
    first.let_go();
  };
  check_no_growth("tasks contend for one key", [&](int) { contend("k"); });
  const auto with_new_key = [&](int i) { contend(numbered("k", i) + std::string(400, 'x')); };
  check_no_growth("tasks contend for a new key of 400 bytes", with_new_key, 200);
  const auto give_up = [&](int i) {
    Holder(world.executor, world.latches, {numbered("a", i) + std::string(400, 'x'), "held"})
        .drop();
  };
  check_no_growth("a task asks for a new key and a held one, and is dropped", give_up, 200);
  LastWriteWorld writes;
  check_no_growth("write a batch", [&](int i) {
    writes.put(i);
    if (i % 3 == 2) writes.finish_all();
    // Checked at once, because a batch that grows in each round takes quadratic time.
    REQUIRE(writes.written.size() <= 3);
  });
}
