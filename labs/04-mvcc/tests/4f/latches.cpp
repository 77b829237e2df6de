// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: tasks that wait for keys.
#include <testkit/catch.hpp>

#include <patina/future.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/latch_world.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::JoinHandle;
using patina::Task;
using patina::mvcc::Latched;
using patina::mvcc::Latches;
using Keys = std::vector<std::string>;

TEST_CASE("4f.01 One task at a time holds a key, and tasks that want other keys do not wait",
          "[4f.01]") {
  step("tasks ask for {a, b}, {b, c} and {x, y}; then the first lets go");
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a", "b"});
  Holder second(world.executor, world.latches, {"b", "c"});
  Holder other(world.executor, world.latches, {"x", "y"});
  CHECK(first.holds());
  CHECK_FALSE(second.holds());
  CHECK(other.holds());
  first.let_go();
  CHECK(second.holds());
  step("the key is free again, so the next task gets it at once");
  Holder third(world.executor, world.latches, {"a"});
  CHECK(third.holds());
}

TEST_CASE("4f.02 Tasks get a key in the order in which they asked for it", "[4f.02]") {
  step("three tasks ask for a, one after the other, and later a fourth; each lets go in turn");
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a"});
  Holder second(world.executor, world.latches, {"a"});
  Holder third(world.executor, world.latches, {"a"});
  CHECK_ABOUT("store.latches", first.holds());
  first.let_go();
  CHECK(second.holds());
  CHECK_FALSE(third.holds());
  Holder fourth(world.executor, world.latches, {"a"});
  second.let_go();
  CHECK(third.holds());
  CHECK_FALSE(fourth.holds());
  third.let_go();
  CHECK(fourth.holds());
}

TEST_CASE("4f.15 A task that wants two keys waits until it has both", "[4f.15]") {
  step("one task holds a, one holds b, and a third asks for both");
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a"});
  Holder second(world.executor, world.latches, {"b"});
  Holder both(world.executor, world.latches, {"a", "b"});
  CHECK_FALSE(both.holds());
  step("one of the two keys is free");
  first.let_go();
  CHECK_FALSE(both.holds());
  step("now the other key is free, too");
  second.let_go();
  CHECK(both.holds());
}

static Task<> works(Latches& latches, Keys keys, int& inside, int& done) {
  note_parts("a task asks for ", keys);
  const Latched latched = co_await latches.acquire(std::move(keys));
  note_parts("a task gets its keys; ", done, " tasks are done");
  testkit::check(++inside == 1, "store.latches", "no two tasks hold the same key");
  co_await patina::yield_now();
  --inside;
  ++done;
}

TEST_CASE("4f.03 Tasks that name the same keys in different orders never wait for each other",
          "[4f.03]") {
  Keys keys{"a", "b", "c", "d"};
  LatchWorld world;
  int inside = 0;
  int done = 0;
  std::vector<JoinHandle<void>> tasks;
  step("24 tasks name four keys, each in another order");
  do {
    tasks.push_back(world.executor.spawn(works(world.latches, keys, inside, done)));
  } while (std::next_permutation(keys.begin(), keys.end()));
  world.executor.run_until_stalled();
  CHECK(done == 24);
}

TEST_CASE(
    "4f.04 In a ring of tasks that each want their own key and the next one's, every task gets its "
    "turn",
    "[4f.04]") {
  step("15 tasks each want two neighbouring keys of a ring of five");
  for (const bool is_reversed : {false, true}) {
    LatchWorld world;
    std::vector<int> inside(5);
    int done = 0;
    std::vector<JoinHandle<void>> tasks;
    for (int i = 0; i < 15; ++i) {
      Keys keys{std::to_string(i % 5), std::to_string((i + 1) % 5)};
      if (is_reversed) std::reverse(keys.begin(), keys.end());
      int& mine = inside[static_cast<std::size_t>(i % 5)];
      tasks.push_back(world.executor.spawn(works(world.latches, std::move(keys), mine, done)));
    }
    world.executor.run_until_stalled();
    CHECK(done == 15);
  }
}

TEST_CASE("4f.05 A task that is dropped while it waits lets the next one in", "[4f.05]") {
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a"});
  Holder dropped(world.executor, world.latches, {"a", "b"});
  Holder next(world.executor, world.latches, {"b"});
  Holder last(world.executor, world.latches, {"a"});
  step("drop the task that waits for a, and perhaps keeps b");
  dropped.drop();
  CHECK(next.holds());
  CHECK_ABOUT("store.latches", !last.holds());
  first.let_go();
  CHECK(last.holds());
}

TEST_CASE(
    "4f.06 A task that is dropped after its turn has come, and before it has run, lets the next "
    "one in",
    "[4f.06]") {
  LatchWorld world;
  std::optional<Latched> first(world.executor.block_on(world.latches.acquire({"a"})));
  std::optional<JoinHandle<Latched>> second(world.executor.spawn(world.latches.acquire({"a"})));
  world.executor.run_until_stalled();
  Holder third(world.executor, world.latches, {"a"});
  first.reset();
  step("the second task has been woken: drop it now");
  second.reset();
  world.executor.run_until_stalled();
  CHECK(third.holds());
}

TEST_CASE("4f.07 A key that is named twice counts once", "[4f.07]") {
  step("one task asks for {a, b, a}, and the next for {b, b}; then the first lets go");
  LatchWorld world;
  Holder first(world.executor, world.latches, {"a", "b", "a"});
  REQUIRE(first.holds());
  Holder second(world.executor, world.latches, {"b", "b"});
  CHECK_FALSE(second.holds());
  first.let_go();
  CHECK(second.holds());
}

TEST_CASE("4f.16 A hundred tasks with different keys hardly ever wait", "[4f.16]") {
  step("100 tasks ask for two keys each, and no key is asked for twice");
  LatchWorld world;
  std::vector<std::unique_ptr<Holder>> holders;
  for (int i = 0; i < 100; ++i)
    holders.push_back(std::make_unique<Holder>(
        world.executor, world.latches, Keys{"k" + std::to_string(i), "l" + std::to_string(i)}));
  const auto count = std::count_if(holders.begin(), holders.end(),
                                   [](const auto& holder) { return holder->holds(); });
  CHECK(count >= 90);
}

TEST_CASE("4f.25 A task that leaves from the back of a line gives nobody a key", "[4f.25]") {
  LatchWorld world;
  step("one task holds a, the next asks for {a, b}, and a third for {a, b} too");
  Holder first(world.executor, world.latches, {"a"});
  Holder both(world.executor, world.latches, {"a", "b"});
  Holder dropped(world.executor, world.latches, {"a", "b"});
  step("drop the third task: the first still holds a");
  dropped.drop();
  REQUIRE_FALSE(both.holds());
  step_about("store.dropped-waiter", "the first task lets go");
  first.let_go();
  CHECK(both.holds());
}

TEST_CASE("4f.26 A task waits only for its own keys, in its own Latches", "[4f.26]") {
  LatchWorld world;
  Latches others;
  Holder all(world.executor, world.latches, {"a", "b"});
  step("a task holds a and b; one asks for no key, and one for a of other Latches");
  CHECK(Holder(world.executor, world.latches, {}).holds());
  CHECK(Holder(world.executor, others, {"a"}).holds());
  step("one task asks for a, and one for b; then the holder lets go of both");
  Holder wants_a(world.executor, world.latches, {"a"});
  Holder wants_b(world.executor, world.latches, {"b"});
  all.let_go();
  CHECK(wants_a.holds());
  CHECK(wants_b.holds());
}
