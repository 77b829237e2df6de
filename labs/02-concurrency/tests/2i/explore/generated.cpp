// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i under the explorer: an owner pushes and pops at random, while thieves steal.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/item_ledger.hpp>

#include <patina/deque.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace {

const Reach reach("2i thieves", {"push", "pop", "steal"});

struct Item {
  patina::rt::cell<std::size_t> number{0};
};

struct Shared {
  std::size_t first_capacity;
  patina::Deque<Item> deque{first_capacity};
  Item items[16]{};
  ItemLedger ledger{"deque.once"};
  std::vector<std::size_t> unpopped{};  // oldest first; thieves may have taken some of them
  int calls = 0;                        // the number of calls in progress
};

struct User {
  Shared& shared;
  Dice dice;
  std::size_t length;
  bool is_owner;

  Kinds kinds() const {
    const std::size_t items = shared.ledger.length();
    const bool is_raced = shared.calls > 0;
    return {{"alone", !is_raced},
            {"in a race, empty", is_raced && items == 0},
            {"in a race, one item", is_raced && items == 1},
            {"in a race, several items", is_raced && items > 1},
            {"in a race, the first ring is full", is_raced && items == shared.first_capacity}};
  }

  void run() {
    for (std::size_t i = 0; i < length; ++i)
      call(!is_owner ? "steal" : dice.one_in(2) ? "push" : "pop");
  }

  void call(std::string_view name) {
    begin_operation(reach, name, *this);
    ++shared.calls;
    name == "push" ? push() : name == "pop" ? pop() : steal();
    --shared.calls;
  }

  void push() {
    const std::size_t number = shared.ledger.begin_put();
    shared.items[number].number.set(number);
    shared.deque.push(&shared.items[number]);
    shared.ledger.end_put(number);
    shared.unpopped.push_back(number);
  }

  void pop() {
    const int began = shared.ledger.now();
    const Item* const item = shared.deque.pop();
    if (item == nullptr) return shared.unpopped.clear();  // thieves must have taken all items
    const std::size_t number = item->number.get();
    shared.ledger.took(number, began);
    check(!shared.unpopped.empty() && shared.unpopped.back() == number, "deque.ends",
          "pop gives the newest item, and null only if thieves have taken all");
    shared.unpopped.pop_back();
  }

  void steal() {
    const int began = shared.ledger.now();
    const patina::Steal<Item> stolen = shared.deque.steal();
    if (stolen.is_empty()) shared.ledger.answered_empty(began);
    if (!stolen.is_success()) return;
    check(stolen.item() != nullptr, "a steal that succeeds has an item");
    shared.ledger.took_oldest(stolen.item()->number.get(), began);
  }
};

void play(Dice dice, std::size_t length, bool is_sequential) {
  Shared shared{std::size_t{1} << dice.next() % 3};
  step(numbered("make a deque with room for ", shared.first_capacity));
  std::vector<User> users;
  users.push_back({shared, Dice(dice.next()), length, true});
  for (auto thieves = 1 + dice.next() % 2; thieves > 0; --thieves)
    users.push_back({shared, dice, 1 + dice.next() % std::min<std::size_t>(length, 3), false});
  User& owner = users[0];
  for (auto passed = dice.next() % 3; passed > 0; --passed) {
    owner.call("push");
    owner.call("steal");
  }
  for (auto held = dice.next() % 5; held > 0; --held) owner.call("push");
  run_together(users);
  while (!shared.unpopped.empty()) owner.call("pop");
  owner.call("pop");
  shared.ledger.check_each_taken();
  if (!is_sequential) return;
  shared.ledger.check_order("deque.ends");
  shared.ledger.check_answers("deque.ends");
}

}  // namespace

TEST_CASE("2i.18 In any race of an owner and thieves, each item comes out once, at the right end",
          "[2i.18]") {
  DrawnPrograms programs{.count = 400, .length_max = 6, .executions_each = 12};
  const auto weak = [](Dice dice, std::size_t length) { play(dice, length, false); };
  const auto sequential = [](Dice dice, std::size_t length) { play(dice, length, true); };
  if (!explore_programs(programs, weak)) return;
  programs.memory = explore::Memory::sequential;
  explore_programs(programs, sequential);
}
