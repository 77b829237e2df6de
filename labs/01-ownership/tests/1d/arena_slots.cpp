// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: an Arena counts its values and slots, and a move transfers its values, Handles and slots.
#include <testkit/awkward.hpp>
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/rule.hpp>

#include <patina/arena.hpp>

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Arena;
using patina::Handle;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

TEST_CASE("1d.29 A const Arena finds a value only by the Handle of that value", "[1d.29]") {
  Arena<int> arena;
  const Arena<int>& constant = arena;
  const auto removed = arena.insert(1);
  arena.remove(removed);
  step("ask the const Arena for a removed value, whose slot is free");
  CHECK(constant.get(removed) == nullptr);
  const auto current = arena.insert(2);
  step("ask again when the slot holds a new value");
  CHECK(constant.get(removed) == nullptr);
  CHECK_FALSE(constant.contains(removed));
  CHECK(constant.get(current) == &arena[current]);
  step_about("own.referent-outlived",
             "use [] with the old Handle, const and not: it asserts, and blames the caller's line");
  CHECK(blame_of([&] { static_cast<void>(constant[removed]); }) == this_line());
  CHECK(blame_of([&] { static_cast<void>(arena[removed]); }) == this_line());
}

static void check_is_foreign(Arena<int>& arena, Handle<int> handle) {
  const Arena<int>& constant = arena;
  CHECK_FALSE(constant.contains(handle));
  CHECK(ending_of([&] { arena.get(handle); }) == kAssertion);
  CHECK(ending_of([&] { constant.get(handle); }) == kAssertion);
  CHECK(ending_of([&] { arena.remove(handle); }) == kAssertion);
  CHECK(blame_of([&] { static_cast<void>(arena[handle]); }) == this_line());
  CHECK(blame_of([&] { static_cast<void>(constant[handle]); }) == this_line());
}

TEST_CASE("1d.30 A Handle of another Arena asserts, whatever the slot of its number holds",
          "[1d.30]") {
  std::optional<Arena<int>> arena(std::in_place);
  const auto handle = arena->insert(7);
  step("destroy the Arena, make an empty one at the same address, and use the old Handle");
  arena.emplace();
  check_is_foreign(*arena, handle);
  step("insert a value, which gets the same slot and generation, and use the old Handle");
  const auto own = arena->insert(8);
  check_is_foreign(*arena, handle);
  step("remove that value, and use the old Handle");
  arena->remove(own);
  check_is_foreign(*arena, handle);
}

// `source` had two values and one free slot; `kept` is the Handle of its value 3.
static void check_has_moved(Arena<int>& source, Arena<int>& target, Handle<int> kept) {
  step("look at the new Arena: it has the values and their Handles");
  CHECK(target.size() == 2);
  REQUIRE(target.contains(kept));
  CHECK(target[kept] == 3);
  step("insert a value into the new Arena: it takes the free slot");
  target.insert(4);
  CHECK(target.slots() == 3);
  step("look at the old Arena: it is empty");
  CHECK(source.size() == 0);  // NOLINT(readability-container-size-empty): a failure shows the size
  step("insert three values into the old Arena: neither Arena accepts the other's Handles");
  for (int value = 5; value < 8; ++value) {
    const auto fresh = source.insert(value);
    CHECK(source[fresh] == value);
    CHECK_FALSE(target.contains(fresh));
  }
  CHECK_FALSE(source.contains(kept));
}

TEST_CASE("1d.31 A move takes values, Handles and free slots along, and leaves an empty Arena",
          "[1d.31]") {
  Arena<int> source;
  const auto first = source.insert(1);
  source.insert(2);
  const auto kept = source.insert(3);
  source.remove(first);
  step("move-construct from an Arena with two values and one free slot");
  Arena<int> target = std::move(source);
  check_has_moved(source, target, kept);
}

TEST_CASE("1d.32 Assignment to an Arena replaces its values, its Handles and its free slots",
          "[1d.32]") {
  Arena<int> source;
  const auto first = source.insert(1);
  source.insert(2);
  const auto kept = source.insert(3);
  source.remove(first);
  Arena<int> target;
  const auto replaced = target.insert(9);
  step("move-assign an Arena with two values and one free slot over an Arena with one value");
  target = std::move(source);
  CHECK_FALSE(target.contains(replaced));
  check_has_moved(source, target, kept);
  step_about("own.self-move", "swap the new Arena with itself: it keeps its values");
  std::swap(target, target);
  CHECK(target.contains(kept));
  step_about("own.destroy-once",
             "assign an empty Arena over one that holds an object: the object is destroyed");
  Arena<Tracked> objects;
  objects.emplace("a", 7);
  objects = Arena<Tracked>();
  CHECK(lives().alive == 0);
  step_about("own.no-false-life",
             "use up an 8-bit slot, and move the Arena after each removal: no Handle repeats");
  Arena<int, std::uint8_t> worn;
  const auto oldest = worn.insert(0);
  auto newest = oldest;
  for (int i = 0; i < 300; ++i) {
    worn.remove(newest);
    worn = Arena<int, std::uint8_t>(std::move(worn));
    const auto previous = std::exchange(newest, worn.insert(i));
    REQUIRE_FALSE(worn.contains(previous));
    REQUIRE_FALSE(worn.contains(oldest));
  }
}

TEST_CASE("1d.33 emplace makes a value in place; insert and remove move it, and keep no copy",
          "[1d.33]") {
  Arena<Tracked> arena;
  step("emplace a value: it is neither copied nor moved");
  const auto handle = arena.emplace("a", 7);
  CHECK(lives().made == 1);
  step_about("own.destroy-once", "remove it, and drop the result: nothing stays in the slot");
  CHECK(arena.remove(handle).value().value() == 7);
  CHECK(lives().alive == 0);
  step_about("own.move-out", "insert an rvalue, and emplace one");
  arena.insert(Tracked("b", 8));
  arena.emplace(Tracked("c", 9));
  CHECK(lives().copies == 0);
  step("emplace from an lvalue, which keeps its value");
  Tracked argument("argument", 10);
  arena.emplace(argument);
  CHECK(argument.value() == 10);
  step("emplace a vector from 2 and 5: it must hold two fives");
  Arena<std::vector<int>> lists;
  CHECK(lists[lists.emplace(2, 5)] == std::vector<int>{5, 5});
  step_about("own.move-out", std::string("insert a value, and remove it") + kAwkward);
  const int copies_before = lives().copies;
  Arena<Awkward> awkward;
  CHECK(awkward.remove(awkward.insert(Awkward("d", 11))).value().value() == 11);
  CHECK(lives().copies == copies_before);
  step(std::string("insert eight values, and remove them") + kDelicate);
  Arena<Delicate> delicate;
  std::vector<Handle<Delicate>> handles;
  while (handles.size() < 8) handles.push_back(delicate.insert(Delicate(7)));
  for (const auto each : handles) REQUIRE(delicate.remove(each).value().state() == "7");
}

struct Picky {
  explicit Picky(int number) {
    if (number < 0) throw std::runtime_error("the constructor failed");
  }
};

TEST_CASE("1d.34 size counts the values and slots counts all slots, and every free slot is reused",
          "[1d.34]") {
  Arena<Picky, std::uint8_t> arena;
  step("emplace two values whose constructors throw, while no slot is free, then three others");
  for (int i = 0; i < 2; ++i) CHECK_THROWS_AS(arena.emplace(-1), std::runtime_error);
  const std::vector handles{arena.emplace(1), arena.emplace(2), arena.emplace(3)};
  CHECK(arena.size() == 3);
  CHECK(arena.slots() == 3);
  step("remove all three, each of them twice: their slots still count");
  for (const auto handle : handles) {
    arena.remove(handle);
    arena.remove(handle);
  }
  CHECK(arena.is_empty());
  CHECK(arena.slots() == 3);
  step("emplace four values: three get the free slots, and one gets a new slot");
  for (int i = 0; i < 4; ++i) arena.emplace(i);
  CHECK(arena.slots() == 4);
  step("emplace and remove a value 300 times, which retires an 8-bit slot: it still counts");
  for (int i = 0; i < 300; ++i) arena.remove(arena.emplace(i));
  CHECK(arena.size() == 4);
  CHECK(arena.slots() >= 6);
}

TEST_CASE("1d.35 for_each skips free slots, and values that are removed before their turn",
          "[1d.35]") {
  Arena<int> arena;
  const std::vector handles{arena.insert(0), arena.insert(1), arena.insert(2), arena.insert(3),
                            arena.insert(4)};
  arena.remove(handles[0]);
  std::vector<int> seen;
  step("visit values 1 to 4 after a free slot; the visit of 1 removes 1 itself, and 3");
  arena.for_each([&](Handle<int> handle, int& value) {
    seen.push_back(value);
    if (handle == handles[1]) {
      arena.remove(handle);
      arena.remove(handles[3]);
    }
  });
  CHECK(seen == std::vector<int>{1, 2, 4});
}

// NOLINTEND(bugprone-use-after-move)
