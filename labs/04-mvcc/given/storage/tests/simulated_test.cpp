// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteEngine as a part of a simulated process, which a crash leaves by an exception.
#include <patina/storage/sqlite_engine.hpp>
#include <testkit/sim.hpp>

#include "model.hpp"

namespace {

using patina::storage::Batch;
using patina::storage::Family;
using patina::storage::SqliteEngine;
using patina::storage::SqliteVfs;
using namespace testkit::sim;

class Node final : public Actor {
 public:
  explicit Node(Process& process)
      : vfs_(process.files(), {.seed = process.random().next(), .unix_milliseconds = {}}) {}

  void start() override {
    auto opened = SqliteEngine::open("db", {.checkpoint_pages = 8, .vfs = &vfs_});
    REQUIRE(opened);
    engine_ = std::move(*opened);
  }
  void write(int nth, int& written) {
    Batch batch;
    batch.put(Family::data, std::to_string(nth), std::string(3000, 'v'));
    const auto result = engine_->write(batch);  // a crash leaves here, and no REQUIRE may catch it
    REQUIRE(result);
    written = nth;
  }
  int rows() const {
    return static_cast<int>(engine_tests::read_forwards(*engine_->view(), Family::data).size());
  }
  void receive(ActorId, const PayloadPtr&) override {}
  void timer(TimerTag) override {}

 private:
  SqliteVfs vfs_;
  std::unique_ptr<SqliteEngine> engine_;
};

struct Story {
  std::uint64_t hash = 0;  // of all that happened
  bool has_crashed = false;
};

// Crashes a node at its nth write or sync, and restarts it.
Story play(std::uint64_t seed, std::uint64_t write, std::uint64_t sync) {
  World world(seed);
  const ActorId id = world.add("n1", [](Process& own) { return std::make_unique<Node>(own); });
  const auto node = [&] { return static_cast<Node*>(world.actor(id)); };
  if (write > 0) world.crash_at_write(id, write);
  if (sync > 0) world.crash_at_sync(id, sync);
  int written = 0;
  world.run_for(1ms);
  for (int nth = 1; nth <= 10 && world.is_up(id); ++nth)
    world.enter(id, [&] { node()->write(nth, written); });
  const bool has_crashed = !world.is_up(id);
  world.crash(id);
  world.restart(id);
  world.run_for(1ms);
  REQUIRE(world.is_up(id));
  world.enter(id, [&] { REQUIRE(node()->rows() >= written); });
  return {world.trace_hash(), has_crashed};
}

TEST_CASE("A simulated process that crashes within SQLite is left at once, and loses nothing",
          "[engine]") {
  for (std::uint64_t nth = 1; play(nth, nth, 0).has_crashed; ++nth) REQUIRE(nth < 1000);
  for (std::uint64_t nth = 1; play(nth, 0, nth).has_crashed; ++nth) REQUIRE(nth < 1000);
  CHECK(play(1, 30, 0).has_crashed);
  CHECK(play(1, 0, 10).has_crashed);
}

TEST_CASE("Equal seeds make SQLite write the same bytes at the same places", "[engine]") {
  CHECK(play(7, 30, 0).hash == play(7, 30, 0).hash);
}

}  // namespace
