// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: a Handle names one value of an Arena, and never comes to name another.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/arena.hpp>

#include <cstdint>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Arena;
using patina::Handle;

TEST_CASE("1d.08 A Handle finds its value until the value is removed, and nothing afterwards",
          "[1d.08]") {
  Arena<std::string> arena;
  const auto a = arena.insert("a");
  const auto b = arena.insert("b");
  CHECK(arena[a] == "a");
  CHECK(*arena.get(b) == "b");
  step("remove a");
  CHECK(arena.remove(a) == "a");
  CHECK(arena.get(a) == nullptr);
  CHECK_FALSE(arena.contains(a));
  step("remove it once more");
  CHECK_FALSE(arena.remove(a).has_value());
  CHECK(arena.size() == 1);
  CHECK(arena[b] == "b");
}

TEST_CASE("1d.09 When a slot is used again, the old Handle does not find the new value",
          "[1d.09]") {
  Arena<int> arena;
  const auto first = arena.insert(1);
  step("remove the value, and insert another");
  arena.remove(first);
  const auto second = arena.insert(2);
  CHECK(arena.slots() == 1);
  CHECK(arena.get(first) == nullptr);
  CHECK_FALSE(arena.remove(first).has_value());
  CHECK_FALSE((first == second));
  CHECK(arena[second] == 2);
}

TEST_CASE("1d.10 [] with a Handle whose value was removed asserts, and blames the line that asks",
          "[1d.10]") {
  Arena<int> arena;
  const auto handle = arena.insert(7);
  arena.remove(handle);
  step("use the Handle");
  const Death death = death_of([&] { arena[handle] = 8; });
  const unsigned line_of_use = __LINE__ - 1;
  CHECK(death.asserted());
  CHECK(blame_in(death) == own_line(line_of_use));
}

TEST_CASE("1d.11 A Handle of another Arena is caught, wherever it is used", "[1d.11]") {
  Arena<int> ours, theirs;
  const auto handle = ours.insert(7);
  theirs.insert(8);
  step("use the Handle of one Arena with the other");
  CHECK_FALSE(theirs.contains(handle));
  CHECK(death_of([&] { theirs[handle] = 9; }).asserted());
  CHECK(death_of([&] { theirs.get(handle); }).asserted());
  CHECK(death_of([&] { theirs.remove(handle); }).asserted());
  CHECK(ours[handle] == 7);
}

struct Refuses {
  explicit Refuses(bool throws) {
    if (throws) throw std::runtime_error("refused");
  }
};

TEST_CASE(
    "1d.12 A slot that has used up its generations is retired, so no old Handle becomes valid",
    "[1d.12]") {
  Arena<int, std::uint8_t> arena;
  std::vector<Handle<int, std::uint8_t>> old;
  step("insert and remove a value a thousand times, with generations of 8 bits");
  for (int i = 0; i < 1000; ++i) {
    const auto handle = arena.insert(i);
    int found = 0;
    for (const auto& dead : old) found += arena.contains(dead) ? 1 : 0;
    REQUIRE(found == 0);
    REQUIRE(arena.remove(handle) == i);
    old.push_back(handle);
  }
  CHECK(arena.slots() <= 8);
  step("do the same with a constructor that throws before each insertion: no Handle repeats");
  for (const int quiet_rounds : {0, 1}) {  // One of the two runs throws in a last generation.
    Arena<Refuses, std::uint8_t> worn;
    const auto first = worn.emplace(false);
    worn.remove(first);
    for (int i = 0; i < 600; ++i) {
      if (i >= quiet_rounds) REQUIRE_THROWS_AS(worn.emplace(true), std::runtime_error);
      const auto handle = worn.emplace(false);
      REQUIRE_FALSE(worn.contains(first));
      worn.remove(handle);
    }
  }
  step("use one slot 66,000 times, with the default generations of 32 bits");
  Arena<int> wide;
  const auto oldest = wide.insert(0);
  wide.remove(oldest);
  int revivals = 0;
  for (int i = 0; i < 66'000; ++i) {
    const auto handle = wide.insert(i);
    revivals += wide.contains(oldest) ? 1 : 0;
    wide.remove(handle);
  }
  CHECK(revivals == 0);
  check(wide.slots() == 1, "own.arena-counts", "a slot is reused until it has no generation left");
}

TEST_CASE("1d.13 for_each visits the values in the order of their slots", "[1d.13]") {
  Arena<int> arena;
  arena.insert(1);
  const auto two = arena.insert(2);
  arena.insert(3);
  step("remove the second value, and insert a fourth one in its place");
  arena.remove(two);
  arena.insert(4);
  std::vector<int> seen;
  arena.for_each([&](Handle<int> handle, int& value) {
    CHECK(&arena[handle] == &value);
    seen.push_back(value);
  });
  CHECK(seen == std::vector<int>({1, 4, 3}));
  step("call for_each with a function object that counts: the object itself is called");
  struct Counter {
    int calls = 0;
    void operator()(Handle<int>, int&) { ++calls; }
  } counter;
  arena.for_each(counter);
  CHECK(counter.calls == 3);
}

TEST_CASE("1d.14 A value keeps its address while others come and go", "[1d.14]") {
  Arena<Tracked> arena;
  const auto handle = arena.insert(Tracked("a", 7));
  Tracked& value = arena[handle];
  step("insert a hundred others");
  for (int i = 0; i < 100; ++i) arena.insert(Tracked("b", i));
  CHECK(&arena[handle] == &value);
  CHECK(value.value() == 7);
}

template <class Container, class Name>
concept Indexed = requires(Container& container, Name name) { container[name]; };

// The forbidden, asked as questions that the compiler answers.
TEST_CASE("1d.15 A Handle has 16 bytes and is no number, and an Arena can be moved but not copied",
          "[1d.15]") {
  step("ask the compiler about a Handle, and whether an Arena can be copied");
  CHECK(sizeof(Handle<std::string>) <= 16);
  CHECK(std::is_trivially_copyable_v<Handle<std::string>>);
  CHECK_FALSE(std::is_default_constructible_v<Handle<int>>);
  CHECK_FALSE(Indexed<Arena<int>, int>);
  CHECK_FALSE(Indexed<Arena<int>, Handle<long>>);
  CHECK_FALSE(std::is_copy_constructible_v<Arena<int>>);
  step_about("own.arena-moves", "move an Arena, and use a Handle with the new one");
  Arena<int> arena;
  const auto handle = arena.insert(7);
  const Arena<int> moved = std::move(arena);
  CHECK(moved[handle] == 7);
}

TEST_CASE("1d.17 If a value's constructor throws, the Arena loses no slot", "[1d.17]") {
  Arena<Refuses, std::uint8_t> arena;
  arena.remove(arena.emplace(false));
  step("insert ten values whose constructors throw, while one slot is free");
  for (int i = 0; i < 10; ++i) CHECK_THROWS_AS(arena.emplace(true), std::runtime_error);
  CHECK(arena.is_empty());
  step_about("own.arena-counts", "insert a value whose constructor does not throw");
  const auto handle = arena.emplace(false);
  CHECK(arena.contains(handle));
  CHECK(arena.slots() == 1);
}

TEST_CASE("1d.18 A function that for_each calls may insert a thousand values", "[1d.18]") {
  Arena<int> arena;
  for (int i = 0; i < 200; ++i) arena.insert(i);
  int sum = 0;
  step("insert a thousand values at the first visit, and visit the other 199");
  arena.for_each([&](Handle<int>, int& value) {
    for (int i = 0; i < 1000 && sum == 0 && value == 0; ++i) arena.insert(0);
    sum += value;
  });
  CHECK(sum == 19'900);
  CHECK(arena.size() == 1200);
}
