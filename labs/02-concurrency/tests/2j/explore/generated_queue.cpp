// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j under the explorer: threads make random calls on one lock-free queue.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/item_ledger.hpp>

#include <patina/queue.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace {

const Reach reach("2j LinkedQueue", {"push", "pop", "is_empty"});

struct Shared {
  patina::LinkedQueue<MoveOnly> queue;
  patina::rt::cell<int> letters[20]{};  // written before the push, and read after the pop
  ItemLedger ledger{"lockfree.once"};
  int pushing = 0;
  int popping = 0;
};

struct User {
  Shared& shared;
  Dice dice;
  std::size_t length;

  Kinds kinds() const {
    const std::size_t values = shared.ledger.length();
    return {{"empty", values == 0},
            {"several values", values > 1},
            {"empty, and another thread pushes", values == 0 && shared.pushing > 0},
            {"one value, and another thread pops", values == 1 && shared.popping > 0},
            {"others push and pop", shared.pushing > 0 && shared.popping > 0}};
  }

  void run() {
    constexpr std::string_view names[] = {"push", "push", "pop", "pop", "is_empty"};
    for (std::size_t i = 0; i < length; ++i) call(names[dice.next() % std::size(names)]);
  }

  void call(std::string_view name) {
    begin_operation(reach, name, *this);
    if (name == "push") return push();
    if (name == "pop") return pop();
    const int began = shared.ledger.now();
    shared.queue.is_empty() ? shared.ledger.answered_empty(began)
                            : shared.ledger.answered_not_empty(began);
  }

  void push() {
    ++shared.pushing;
    const std::size_t item = shared.ledger.begin_put();
    shared.letters[item].set(1);
    shared.queue.push(MoveOnly("item", static_cast<int>(item)));
    shared.ledger.end_put(item);
    --shared.pushing;
  }

  void pop() {
    ++shared.popping;
    const int began = shared.ledger.now();
    const std::optional<MoveOnly> value = shared.queue.pop();
    --shared.popping;
    if (!value) return shared.ledger.answered_empty(began);
    const auto item = static_cast<std::size_t>(value->value());
    shared.ledger.took_oldest(item, began);
    static_cast<void>(shared.letters[item].get());
  }
};

void play(Dice dice, std::size_t length, bool is_sequential) {
  Shared shared;
  std::vector<User> users;
  for (auto left = 2 + dice.next() % 2; left > 0; --left)
    users.push_back({shared, Dice(dice.next()), length});
  for (auto held = dice.below(3); held > 0; --held) users[0].call("push");
  run_together(users);
  check(std::cmp_equal(lives().alive, shared.ledger.length()), "lockfree.value-once",
        "the queue keeps only the values that were not popped");
  if (dice.one_in(4)) return step("destroy the queue with the values that are left");
  for (auto left = shared.ledger.length() + 1; left > 0; --left) users[0].call("pop");
  shared.ledger.check_each_taken();
  if (!is_sequential) return;
  shared.ledger.check_order("lockfree.fifo");
  shared.ledger.check_answers("lockfree.truthful");
}

}  // namespace

TEST_CASE("2j.22 A queue gives each value once, and true answers, to threads that call at random",
          "[2j.22]") {
  DrawnPrograms programs{.count = 200, .length_max = 4};
  programs.memory = explore::Memory::sequential;
  const auto sequential = [](Dice dice, std::size_t length) { play(dice, length, true); };
  const auto weak = [](Dice dice, std::size_t length) { play(dice, length, false); };
  if (explore_programs(programs, sequential))
    explore_programs({.count = 100, .length_max = 4}, weak);
}
