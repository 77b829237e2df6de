// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: random sequences of calls on two Arenas, compared with a model.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/arena.hpp>

#include <stdexcept>

using namespace testkit;

// The last argument lists the combinations of operation and state that cannot occur. "remove" needs
// a value, and "remove again" needs an old Handle, and so a slot. The function passed to for_each
// may insert and remove, but the contract does not let it move the Arena.
const Reach reach("1d Arena",
                  {"insert", "emplace", "emplace that throws", "remove", "remove again", "look up",
                   "use a wrong Handle", "for_each", "for_each that throws", "move", "assign to",
                   "assign to itself"},
                  {{"remove", "no slot"},
                   {"remove", "only free slots"},
                   {"remove again", "no slot"},
                   {"move", "inside for_each"},
                   {"assign to", "inside for_each"},
                   {"assign to itself", "inside for_each"}});

struct ArenaModel {
  using Token = std::shared_ptr<int>;  // its use_count() shows how many values are alive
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
    std::size_t new_slot;  // the slot's number (from 1) if the insertion added a slot, otherwise 0
  };
  struct Side {
    Arena arena;
    std::vector<Known> known;
    std::size_t size = 0, size_max = 0, removals = 0;
    bool was_moved_from = false;
    bool has_failed = false;
  };
  Token token = std::make_shared<int>();
  Side used, spare;
  Arena stranger;
  std::vector<Known> overwritten;  // Handles of the values that the last assignment destroyed
  bool is_inside_for_each = false;
  int deaths_left = 2;  // limits the death tests, each of which forks a process

  Kinds kinds() const {
    const std::size_t slots = used.arena.slots();
    return {{"no slot", slots == 0},
            {"only free slots", slots > 0 && used.size == 0},
            {"no free slot", slots > 0 && used.size == slots},
            {"values and free slots", used.size > 0 && used.size < used.size_max},
            {"a retired slot", slots > used.size_max},
            {"many slots", slots > 32},
            {"was moved from", used.was_moved_from},
            {"a constructor has thrown", used.has_failed},
            {"inside for_each", is_inside_for_each}};
  }

  void insert(Dice& dice) {
    step(numbered("insert value ", used.known.size()));
    const bool is_in_place = dice.one_in(2);
    reach.count(is_in_place ? "emplace" : "insert", *this);
    const std::size_t slots_before = used.arena.slots();
    const auto handle =
        is_in_place ? used.arena.emplace(token, false) : used.arena.insert({token, false});
    const std::size_t new_slot = used.arena.slots() == slots_before + 1 ? slots_before + 1 : 0;
    used.known.push_back({handle, &used.arena[handle], new_slot});
    used.size_max = std::max(used.size_max, ++used.size);
    // While there are few slots, each is reused often and goes through many generations. So in that
    // case, check for_each after every insertion.
    if (used.arena.slots() <= 8) count_with_for_each();
  }
  void fail_to_insert(Dice&) {
    step("emplace a value whose constructor throws");
    reach.count("emplace that throws", *this);
    CHECK_THROWS_AS(used.arena.emplace(token, true), std::runtime_error);
    used.has_failed = true;
    used.size_max = std::max(used.size_max, used.size + 1);
  }
  void remove_value(std::size_t number) {
    step(numbered("remove value ", number));
    const bool was_there = std::exchange(used.known[number].address, nullptr) != nullptr;
    reach.count(was_there ? "remove" : "remove again", *this);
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
  // Reuses a slot 254 to 257 times, which brings its 8-bit generation counter close to its limit,
  // or past it.
  void wear_out(Dice& dice) {
    if (used.removals > 600 || !dice.one_in(4)) return;
    const std::size_t rounds = 254 + dice.below(4);
    step(numbered("insert and remove a value, so many times: ", rounds));
    for (std::size_t round = 0; round < rounds; ++round) {
      const auto handle = used.arena.emplace(token, false);
      check(used.arena.remove(handle).has_value(), "a value that was just inserted is there");
      if (round == 0 || round + 1 == rounds) used.known.push_back({handle, nullptr, 0});
    }
    used.removals += rounds;
    used.size_max = std::max(used.size_max, used.size + 1);
  }
  void count_with_for_each() {
    step("call for_each");
    reach.count("for_each", *this);
    std::size_t visited = 0;
    used.arena.for_each([&](auto handle, Value& it) { visited += used.arena.get(handle) == &it; });
    REQUIRE(visited == used.size);
  }
  // The contract: "Calls f(handle, value) for each value in the order of slots."
  void check_order_of_slots() {
    std::size_t last_slot = 0;
    used.arena.for_each([&](Arena::HandleType handle, Value&) {
      for (const Known& known : used.known)
        if (known.handle == handle && known.new_slot > 0)
          check(std::exchange(last_slot, known.new_slot) < known.new_slot,
                "for_each visits the values in the order of their slots");
    });
  }
  void throw_in_for_each(Dice&) {
    step("call for_each with a function that throws");
    reach.count("for_each that throws", *this);
    bool has_thrown = false;
    try {
      used.arena.for_each([](Arena::HandleType, Value&) { throw std::runtime_error("enough"); });
    } catch (const std::runtime_error&) {
      has_thrown = true;
    }
    REQUIRE(has_thrown == (used.size > 0));
  }
  // The contract: "A Handle of another Arena is a bug, and asserts", and operator[] "REQUIRES: the
  // value was not removed".
  void use_wrong_handle(Dice& dice) {
    if (!dice.one_in(2) || deaths_left-- <= 0) return;
    reach.count("use a wrong Handle", *this);
    const Known* const own = used.known.empty() ? nullptr : &used.known.front();
    const bool is_removed = own != nullptr && own->address == nullptr && dice.one_in(2);
    const auto foreign =
        spare.known.empty() ? stranger.emplace(nullptr, false) : spare.known.back().handle;
    const bool removes = !is_removed && dice.one_in(2);
    if (is_removed)
      step_about("own.referent-outlived", "use [] with the Handle of value 0, which was removed");
    else
      step_about("own.handle-of-its-arena",
                 removes ? "remove a Handle of another Arena" : "get a Handle of another Arena");
    const auto use = [&] {
      if (is_removed)
        static_cast<void>(used.arena[own->handle]);
      else if (removes)
        used.arena.remove(foreign);
      else
        used.arena.get(foreign);
    };
    REQUIRE(ending_of(use) == kAssertion);
  }
  void visit_all(Dice& dice) {
    if (!dice.one_in(1 + used.known.size() / 16)) return;
    count_with_for_each();
    if (used.known.size() <= 40) check_order_of_slots();
    step("look up each Handle that was ever given out");
    reach.count("look up", *this);
    const Arena& constant = used.arena;
    for (const Known& gone : overwritten)
      check(!used.arena.contains(gone.handle) && !spare.arena.contains(gone.handle),
            "own.arena-moves", "no Arena contains a value that an assignment has destroyed");
    for (const auto& [handle, address, new_slot] : used.known) {
      check(constant.get(handle) == address && (!address || &constant[handle] == address),
            "a const Arena finds the same as one that is not const");
      check(used.arena.get(handle) == address, "a Handle finds its own value, or none if removed");
      check(used.arena.contains(handle) == (address != nullptr) && !spare.arena.contains(handle),
            "contains is true only in the Arena that holds the value");
    }
  }
  void change_during_for_each(Dice& dice) {
    if (used.known.size() > 40) return;
    step("call for_each with a function that inserts and removes values");
    std::vector<int> visits(used.known.size());
    is_inside_for_each = true;
    used.arena.for_each([&](auto handle, Value& value) {
      check(used.arena.get(handle) == &value, "for_each passes a value with its own Handle");
      for (std::size_t i = 0; i < visits.size(); ++i) {
        if (used.known[i].handle != handle) continue;
        step(numbered("for_each visits value ", i));
        check(++visits[i] == 1, "for_each visits no value twice");
        if (dice.one_in(2)) remove(dice);
        if (dice.one_in(2)) insert(dice);
        if (dice.one_in(8)) fail_to_insert(dice);
        if (dice.one_in(8)) throw_in_for_each(dice);
        if (dice.one_in(8)) visit_all(dice);
        if (dice.one_in(8)) use_wrong_handle(dice);
      }
    });
    is_inside_for_each = false;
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
    reach.count("move", *this);
    std::swap(used, spare);
  }
  // The contract: "The old Arena is empty and can be used again, but does not accept these
  // handles", and "the values that this Arena held are destroyed".
  void move_or_assign(Dice& dice) {
    if (!dice.one_in(used.known.size() > 40 ? 12 : 3)) return;
    const bool is_source = dice.one_in(2);
    const bool constructs = is_source && dice.one_in(2);
    Side& source = is_source ? used : spare;
    Side& target = is_source ? spare : used;
    reach.count(is_source ? "move" : "assign to", *this);
    if (constructs) {
      step("move the Arena into a new one, and assign that to the second Arena");
      target.arena = Arena(std::move(source.arena));
    } else {
      step(is_source ? "assign the Arena to the second one" : "assign the second Arena to it");
      target.arena = std::move(source.arena);
    }
    overwritten = std::exchange(target.known, std::exchange(source.known, {}));
    target.size = std::exchange(source.size, 0);
    target.size_max = std::exchange(source.size_max, source.arena.slots());
    target.removals = std::exchange(source.removals, 0);
    target.has_failed = std::exchange(source.has_failed, false);
    source.was_moved_from = true;
  }
  void assign_to_itself(Dice&) {
    step("assign the Arena to itself");
    reach.count("assign to itself", *this);
    Arena& itself = used.arena;
    used.arena = std::move(itself);
  }
  void compare() const {
    REQUIRE(used.arena.size() == used.size);
    REQUIRE(used.arena.is_empty() == (used.size == 0));
    const auto alive = static_cast<std::size_t>(token.use_count() - 1);
    check(alive <= used.size + spare.size, "removed values are gone");
    check(alive >= used.size + spare.size, "each value lives until it is removed");
    check(used.arena.slots() <= used.size_max + used.removals / 100, "own.arena-counts",
          "a new slot is made only if none is free");
  }
};

TEST_CASE("1d.36 In any sequence of operations, each Handle names its own value", "[1d.36]") {
  using M = ArenaModel;
  check_sequences<M>(
      {&M::insert, &M::fail_to_insert, &M::remove, &M::insert_and_remove, &M::wear_out,
       &M::visit_all, &M::change_during_for_each, &M::throw_in_for_each, &M::use_wrong_handle,
       &M::replace_all, &M::swap, &M::move_or_assign, &M::assign_to_itself},
      25'000, Shrink::numbers);
}
