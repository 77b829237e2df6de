// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: random sequences on two Arenas, and what the operations cost.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/arena.hpp>
#include <patina/owner.hpp>

#include <stdexcept>

using namespace testkit;

struct ArenaModel {
  using Token = std::shared_ptr<int>;  // its use_count() tells how many values live
  struct Value {
    Value(Token given, bool throws) : token(std::move(given)) {
      if (throws) throw std::runtime_error("no value");
    }
    Token token;
  };
  using Arena = patina::Arena<Value, std::uint8_t>;
  struct Known {
    Arena::HandleType handle;
    const Value* address;  // null once removed
  };
  struct Side {
    Arena arena;
    std::vector<Known> known;
    std::size_t size = 0, size_max = 0, removals = 0;
  };
  Token token = std::make_shared<int>();
  Side used, spare;

  void insert(Dice& dice) {
    step(numbered("insert value ", used.known.size()));
    const auto handle =
        dice.one_in(2) ? used.arena.emplace(token, false) : used.arena.insert({token, false});
    used.known.push_back({handle, &used.arena[handle]});
    used.size_max = std::max(used.size_max, ++used.size);
    if (used.arena.slots() <= 8) count_with_for_each();  // few slots go through many generations
  }
  void fail_to_insert(Dice&) {
    step("emplace a value whose constructor throws");
    CHECK_THROWS_AS(used.arena.emplace(token, true), std::runtime_error);
    used.size_max = std::max(used.size_max, used.size + 1);
  }
  void remove_value(std::size_t number) {
    step(numbered("remove value ", number));
    const bool was_there = std::exchange(used.known[number].address, nullptr) != nullptr;
    REQUIRE(used.arena.remove(used.known[number].handle).has_value() == was_there);
    used.size -= was_there ? 1 : 0;
    used.removals += was_there ? 1 : 0;
  }
  void remove(Dice& dice) {
    if (!used.known.empty()) remove_value(dice.below(used.known.size()));
  }
  void insert_and_remove(Dice& dice) {
    insert(dice);
    remove_value(used.known.size() - 1);
  }
  void count_with_for_each() {
    step("call for_each");
    std::size_t visited = 0;
    used.arena.for_each([&](auto handle, Value& it) { visited += used.arena.get(handle) == &it; });
    REQUIRE(visited == used.size);
  }
  void visit_all(Dice& dice) {
    if (!dice.one_in(1 + used.known.size() / 16)) return;
    count_with_for_each();
    step("look up each Handle that was ever given out");
    for (const auto& [handle, address] : used.known) {
      check(used.arena.get(handle) == address, "a Handle finds its own value, or none if removed");
      check(used.arena.contains(handle) == (address != nullptr) && !spare.arena.contains(handle),
            "contains is true only in the Arena that holds the value");
    }
  }
  void change_during_for_each(Dice& dice) {
    if (used.known.size() > 40) return;
    step("call for_each with a function that inserts and removes values");
    std::vector<int> visits(used.known.size());
    used.arena.for_each([&](auto handle, Value& value) {
      check(used.arena.get(handle) == &value, "for_each passes a value with its own Handle");
      for (std::size_t i = 0; i < visits.size(); ++i) {
        if (used.known[i].handle != handle) continue;
        step(numbered("for_each visits value ", i));
        check(++visits[i] == 1, "for_each visits no value twice");
        if (dice.one_in(2)) remove(dice);
        if (dice.one_in(2)) insert(dice);
      }
    });
    step("for_each returns");
    for (std::size_t i = 0; i < visits.size(); ++i)
      check(visits[i] > 0 || used.known[i].address == nullptr,
            "for_each visits each value that is there from its start to its end");
  }
  void replace_all(Dice& dice) {
    if (used.known.size() > 600) return;
    const std::size_t count = dice.one_in(2) ? used.size : 1;
    for (std::size_t i = 0; used.size > 0; ++i)
      if (used.known[i].address != nullptr) remove_value(i);
    while (used.size < count) insert(dice);
  }
  void swap(Dice&) {
    step("swap the Arena with a second one, by three moves");
    std::swap(used, spare);
  }
  void compare() const {
    REQUIRE(used.arena.size() == used.size);
    const auto alive = static_cast<std::size_t>(token.use_count() - 1);
    check(alive <= used.size + spare.size, "removed values are gone");
    check(alive >= used.size + spare.size, "each value lives until it is removed");
    check(used.arena.slots() <= used.size_max + used.removals / 100, "own.arena-counts",
          "a new slot is made only if none is free");
  }
};

TEST_CASE("1d.36 In any sequence of operations, each Handle names its own value", "[1d.36]") {
  using M = ArenaModel;
  check_sequences<M>({&M::insert, &M::fail_to_insert, &M::remove, &M::insert_and_remove,
                      &M::visit_all, &M::change_during_for_each, &M::replace_all, &M::swap},
                     25'000, Shrink::numbers);
}

TEST_CASE("1d.37 No operation gets slower with more values, free slots or Borrows", "[1d.37]") {
  check_work([](Meter& meter) {
    patina::Arena<int> arena;
    std::vector<patina::Handle<int>> handles;
    meter.each("insert", [&](int i) { handles.push_back(arena.insert(i)); });
    meter.each("get and contains", [&](int i) { arena[handles[i]] = arena.contains(handles[i]); });
    meter.each("size and slots", [&](int) { return arena.size() + arena.slots(); });
    meter.each("move the Arena", [&](int) { arena = patina::Arena<int>(std::move(arena)); });
    meter.all("for_each", [&] { arena.for_each([](auto, int&) {}); });
    meter.each("remove from a full Arena, and insert", [&](int i) {
      arena.remove(handles[i]);
      handles[i] = arena.insert(i);
    });
    meter.each("remove", [&](int i) { arena.remove(handles[i * 7 % meter.size()]); });
    meter.each("get a removed value", [&](int i) { arena.get(handles[i]); });
    meter.each("insert and remove the only value", [&](int i) { arena.remove(arena.insert(i)); });
    meter.each("insert into a free slot", [&](int i) { arena.insert(i); });
    std::deque<patina::Owner<int>> owners;
    std::deque<patina::Borrow<int>> borrows;
    meter.each("make an Owner", [&](int i) { owners.push_back(patina::Owner<int>::make(i)); });
    meter.each("borrow", [&](int i) { borrows.push_back(owners[i % 2 * i].borrow()); });
    meter.each("use a Borrow", [&](int i) { *borrows[i] = borrows[i].is_alive(); });
    meter.each("drop a Borrow", [&](int) { borrows.pop_front(); });
    meter.each("drop an Owner", [&](int) { owners.pop_front(); });
  });
}

TEST_CASE("1d.38 An Arena or an Owner that lives long does not grow with its use", "[1d.38]") {
  patina::Arena<int> arena;
  arena.insert(0);
  check_no_growth("insert and remove", [&](int i) { arena.remove(arena.insert(i)); });
  auto owner = patina::Owner<int>::make(0);
  auto borrow = owner.borrow();
  check_no_growth("borrow", [&](int) { borrow = owner.borrow(); });
  check_no_growth("replace the value, and borrow", [&](int i) {
    owner = patina::Owner<int>::make(i);
    borrow = owner.borrow();
  });
}
