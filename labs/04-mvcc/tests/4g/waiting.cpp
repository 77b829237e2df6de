// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: transactions that stand in line for a key.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>
#include <testkit/noted_call.hpp>

#include <patina/executor.hpp>
#include <patina/mvcc/wait_queue.hpp>

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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
  Client(QueueWorld& world, const std::string& key, std::uint64_t start, bool is_busy = false)
      : world_(world), start_(start), place_(world.queue.enter(key, Timestamp{start})) {
    note_parts("transaction ", start, " enters the line for ", key, is_busy ? ", and is busy" : "");
    if (!is_busy) wait();
  }
  Client(Client&&) = delete;

  void wait() {
    task_.emplace(world_.executor.spawn(count_turns(*place_, start_, turns)));
    world_.executor.run_until_stalled();
  }
  void leave() {
    note_parts("transaction ", start_, " leaves its line");
    task_.reset();
    place_.reset();
    world_.executor.run_until_stalled();
  }

  int turns = 0;

 private:
  static Task<> count_turns(const WaitPlace& place, std::uint64_t start, int& turns) {
    for (;;) {
      co_await place.turn();
      ++turns;
      note_parts("transaction ", start, " gets its turn");
    }
  }

  QueueWorld& world_;
  std::uint64_t start_;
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

static void check_dropped_turn(bool is_woken, bool moves_up) {
  QueueWorld world;
  step(moves_up ? "a place is second in a new line" : "a place is first in a new line");
  std::optional<WaitPlace> ahead;
  if (moves_up) ahead.emplace(world.queue.enter("a", Timestamp{10}));
  const WaitPlace place = world.queue.enter("a", Timestamp{20});
  std::optional<JoinHandle<void>> task;
  const auto gets_turn = [&] {
    step("a new task asks for the place's turn");
    task.emplace(world.executor.spawn(place.turn()));
    world.executor.run_until_stalled();
    return task->is_finished();
  };
  const auto drop_task = [&] {
    step("the task is dropped before it runs again");
    task.reset();
    world.executor.run_until_stalled();
  };
  REQUIRE_FALSE(gets_turn());
  if (!is_woken) drop_task();
  step(moves_up ? "the first place leaves" : "the lock on a goes");
  moves_up ? ahead.reset() : world.queue.call("a");
  if (is_woken) {
    drop_task();
    step("that call may be lost; the lock on a goes");
    world.queue.call("a");
  }
  REQUIRE(gets_turn());
  REQUIRE_FALSE(gets_turn());
}

TEST_CASE("4g.27 A call is kept for a place whose earlier turn() was dropped", "[4g.27]") {
  for (const bool is_woken : {false, true})
    for (const bool moves_up : {false, true}) check_dropped_turn(is_woken, moves_up);
}
