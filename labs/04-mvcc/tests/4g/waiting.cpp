// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: transactions that stand in line for a key.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/executor.hpp>
#include <patina/mvcc/wait_queue.hpp>

#include <optional>
#include <string>
#include <utility>

using namespace testkit;
using patina::Executor;
using patina::JoinHandle;
using patina::Task;
using patina::VirtualTime;
using namespace patina::mvcc;

namespace {

struct QueueWorld {
  VirtualTime time;
  Executor executor{time};
  WaitQueue queue;

  void call(const std::string& key) {
    step("the lock on " + key + " goes");
    queue.call(key);
    executor.run_until_stalled();
  }
};

// A transaction that stands in line for a key, and counts its turns.
class Client {
 public:
  Client(QueueWorld& world, std::string key, std::uint64_t start, bool is_busy = false)
      : world_(world), place_(world.queue.enter(std::move(key), Timestamp{start})) {
    if (!is_busy) wait();
  }
  Client(Client&&) = delete;

  void wait() {
    task_.emplace(world_.executor.spawn(count_turns(*place_, turns)));
    world_.executor.run_until_stalled();
  }
  void leave() {
    task_.reset();
    place_.reset();
    world_.executor.run_until_stalled();
  }

  int turns = 0;

 private:
  static Task<> count_turns(const WaitPlace& place, int& turns) {
    for (;;) {
      co_await place.turn();
      ++turns;
    }
  }

  QueueWorld& world_;
  std::optional<WaitPlace> place_;
  std::optional<JoinHandle<void>> task_;
};

}  // namespace

TEST_CASE(
    "4g.11 A free key is offered only to the first transaction in its line, and then to the next",
    "[4g.11]") {
  QueueWorld world;
  Client first(world, "a", 10), second(world, "a", 20), third(world, "a", 30),
      other(world, "b", 40);
  world.call("a");
  CHECK(first.turns == 1);
  CHECK(second.turns + third.turns + other.turns == 0);
  step("the first transaction takes the key, and leaves the line");
  first.leave();
  CHECK(second.turns == 1);
  world.call("a");
  CHECK(second.turns == 2);
  CHECK(third.turns == 0);
  CHECK(world.queue.first("a") == Timestamp{20});
}

TEST_CASE("4g.12 A wake-up for a busy transaction is kept, and counts once", "[4g.12]") {
  QueueWorld world;
  Client client(world, "a", 10, true);
  world.call("a");
  world.call("a");
  step("now the transaction asks for its turn");
  client.wait();
  CHECK(client.turns == 1);
  world.call("a");
  CHECK(client.turns == 2);
}

TEST_CASE("4g.13 A transaction that leaves the line, wherever it stands, delays no other",
          "[4g.13]") {
  QueueWorld world;
  Client first(world, "a", 10), second(world, "a", 20), third(world, "a", 30), last(world, "a", 40);
  step("the second transaction leaves the line, and then the first");
  second.leave();
  CHECK(first.turns + third.turns == 0);
  first.leave();
  CHECK(third.turns == 1);
  CHECK(last.turns == 0);
  step("all leave");
  third.leave();
  CHECK(last.turns == 1);
  last.leave();
  CHECK(world.queue.is_empty());
  world.call("a");
}

TEST_CASE("4g.26 A call belongs to one place: it is kept for that place, and for no later one",
          "[4g.26]") {
  QueueWorld world;
  world.call("a");
  step("transaction 10 enters the empty line, and once more, busy");
  Client first(world, "a", 10), again(world, "a", 10, true);
  CHECK(first.turns == 0);
  step("its first place goes; later the second asks for its turn");
  first.leave();
  REQUIRE(world.queue.first("a") == Timestamp{10});
  again.wait();
  CHECK(again.turns == 1);
}

TEST_CASE("4g.27 A call is kept for a place whose earlier turn() was dropped", "[4g.27]") {
  QueueWorld world;
  const WaitPlace place = world.queue.enter("a", Timestamp{10});
  step("a task waits for the place's turn, and is dropped");
  std::optional dropped(world.executor.spawn(place.turn()));
  world.executor.run_until_stalled();
  dropped.reset();
  world.executor.run_until_stalled();
  world.call("a");
  step("another task asks for the place's turn");
  const auto again = world.executor.spawn(place.turn());
  world.executor.run_until_stalled();
  CHECK(again.is_finished());
}
