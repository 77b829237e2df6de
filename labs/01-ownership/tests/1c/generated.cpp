// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: random sequences of borrows of two RefCells, and what a borrow costs.
#include <testkit/blame.hpp>
#include <testkit/borrow_counts.hpp>
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/ref_cell.hpp>

using namespace testkit;

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

constexpr int kReadersMax = 127;
struct Unwinding {};

struct Known : BorrowCounts {
  std::optional<patina::RefCell<Reentrant, std::int8_t>> cell;
  std::optional<Reentrant> part;  // simulates a part on the heap, such as an element of a vector
  int number = 0;

  Kinds kinds() const {
    return {{"free", is_free()},
            {"one reader", readers == 1},
            {"several readers", readers > 1},
            {"the count is full", readers == kReadersMax},
            {"one writer", writers == 1},
            {"a split writer", writers > 1},
            {"inside with", functions_running > 0 && readers > 0},
            {"inside with_mut", functions_running > 0 && writers > 0}};
  }
};

// A moved-from guard can't be mapped, split or moved here. 1c.29 checks that using it asserts.
const Reach guard_reach("1c guards", {"map", "split", "move", "assign to", "self", "destroy"},
                        {{"map", "moved from"}, {"split", "moved from"}, {"move", "moved from"}});

// Two guards of the same type (Ref or RefMut), and the borrows that they hold.
template <class Guard, int BorrowCounts::*kBorrows>
struct Guards {
  struct Held {
    std::optional<Guard> guard;
    Known* known = nullptr;  // null if the guard holds no borrow
    bool is_part = false;

    Kinds kinds() const {
      return {{"a Ref", known && known->readers > 0},
              {"a RefMut", known && known->writers > 0},
              {"of a part", known && is_part},
              {"the last of its cell", known && known->*kBorrows == 1},
              {"one of several", known && known->*kBorrows > 1},
              {"moved from", !known}};
    }
    void expect(Known* of_cell, bool of_part) {
      if (known != nullptr) --(known->*kBorrows);
      known = of_cell;
      is_part = of_part;
    }
  };
  const char* name;
  Held held[2];

  void keep(std::size_t index, Known& known, Guard guard, const std::string& line) {
    known.count(known.*kBorrows, line);
    held[index].expect(&known, false);
    held[index].guard.emplace(std::move(guard));
  }
  void call(Dice& dice) {
    const std::size_t operation = dice.below(10);
    const std::size_t index = dice.below(2);
    auto& [guard, known, is_part] = held[index];
    Held& other = held[1 - index];
    if (!guard) return;
    const auto begin = [&](const char* counted, const char* text) {
      guard_reach.count(counted, held[index]);
      step(call_text(name, index, text, 1 - index));
    };
    if (operation == 1 || operation == 2) {
      begin("self", "assign it to itself");
      *guard = std::move(*held[index].guard);
    } else if (operation == 3 && known) {
      begin("map", "map it to a part");
      Reentrant& part = *known->part;
      guard.emplace(std::move(*guard).map([&](const Reentrant&) -> Reentrant& { return part; }));
      is_part = true;
    } else if (operation > 6 && known && known->readers < kReadersMax) {
      // The contract of RefAccess::another: "It counts as one more borrow."
      begin("split", "split off guard # with RefAccess::another");
      keep(1 - index, *known, patina::RefAccess::another(*guard, *known->part), "");
      other.is_part = true;
    } else if (operation > 3 && known && other.guard) {
      guard_reach.count("assign to", other);
      begin("move", "assign it to guard #");
      other.expect(std::exchange(known, nullptr), is_part);
      *other.guard = std::move(*guard);
    } else if (operation == 0) {
      begin("destroy", "destroy it");
      held[index].expect(nullptr, false);
      guard.reset();
    }
  }
  void compare() const {
    for (const auto& [guard, known, is_part] : held)
      if (known != nullptr)
        check((*guard)->value() == (is_part ? known->part->value() : known->number),
              "own.guard-of-part", "a guard reaches its own value, or its own part");
  }
};

struct BorrowModel {
  using Ref = patina::Ref<Reentrant, std::int8_t>;
  Callbacks callbacks;
  Known cells[2];
  Guards<Ref, &Known::readers> readers{"Ref", {}};
  Guards<patina::RefMut<Reentrant, std::int8_t>, &Known::writers> writers{"RefMut", {}};
  int last_number = 0;
  Dice* dice_of_call = nullptr;  // null while a call is expected to assert
  int sweeps_left = 2;

  BorrowModel() {
    for (Known& known : cells) {
      known.part.emplace("part", ++last_number, callbacks);
      destroy(known, 0);
    }
  }

  void borrow(Known& known, std::size_t index) {
    readers.keep(index, known, known.cell->borrow(), this_line());
  }
  void borrow_mut(Known& known, std::size_t index) {
    writers.keep(index, known, known.cell->borrow_mut(), this_line());
  }
  void try_borrow(Known& known, std::size_t index) {
    auto guard = known.cell->try_borrow();
    if (guard) readers.keep(index, known, std::move(*guard), this_line(-1));
  }
  void try_borrow_mut(Known& known, std::size_t index) {
    auto guard = known.cell->try_borrow_mut();
    if (guard) writers.keep(index, known, std::move(*guard), this_line(-1));
  }
  // The body of the function passed to with or with_mut. It makes further calls, and may throw.
  void run_inside(Known& known, int& borrows, const std::string& line) {
    if (dice_of_call == nullptr) return;
    Dice& dice = *dice_of_call;
    known.count(borrows, line);
    if (++known.functions_running == 1) call_some(dice);
    --known.functions_running;
    --borrows;
    const bool throws = dice.one_in(3);
    step(throws ? "the function throws" : "the function returns");
    if (throws) throw Unwinding();
  }
  void with(Known& known, std::size_t) {
    known.cell->with([&](const Reentrant&) { run_inside(known, known.readers, this_line()); });
  }
  void with_mut(Known& known, std::size_t) {
    known.cell->with_mut([&](Reentrant&) { run_inside(known, known.writers, this_line()); });
  }
  // The contract: "while a Ref lives the value does not change". If T's move constructor could get
  // a Ref in the middle of replace, it could keep that Ref while the value changes.
  void replace(Known& known, std::size_t) {
    const int old_number = std::exchange(known.number, ++last_number);
    callbacks.on_move = [&] {
      const auto reader = known.cell->try_borrow();
      check(!reader || (*reader)->value() > 0, "no Ref can be taken in the middle of a replace");
    };
    const Reentrant old = known.cell->replace(Reentrant("value", known.number, callbacks));
    callbacks.on_move = nullptr;
    check(old.value() == old_number, "own.cell-travels", "replace returns the old value");
  }
  void into_inner(Known& known, std::size_t) {
    const Reentrant value = std::move(*known.cell).into_inner();
    check(value.value() == known.number, "own.cell-travels", "into_inner returns the value");
    if (dice_of_call != nullptr) destroy(known, 0);
  }
  void destroy(Known& known, std::size_t) {
    known.number = ++last_number;
    known.cell.emplace(std::in_place, "value", known.number, callbacks);
  }

  void perform(std::size_t row, std::size_t index, Dice& dice, bool may_assert);
  void call_cell(Dice& dice);
  void call_guard(Dice& dice) { dice.one_in(2) ? writers.call(dice) : readers.call(dice); }
  void call_some(Dice& dice) {
    for (std::size_t left = dice.below(4); left > 0; --left) {
      dice.one_in(3) ? call_guard(dice) : call_cell(dice);
      compare();
    }
  }
  void call_when_full(Dice& dice) {
    const std::size_t index = dice.below(2);
    Known& known = cells[index];
    if (known.writers > 0 || !dice.one_in(4)) return;
    step(numbered("take readers until there are 127 of cell ", index));
    std::optional<Ref> many[kReadersMax];
    const int added = kReadersMax - known.readers;
    for (int i = 0; i < added; ++i) {
      many[i].emplace(known.cell->borrow());
      known.count(known.readers, this_line(-1));
    }
    call_some(dice);
    step("drop these readers");
    known.readers -= added;
  }
  void compare() const {
    for (const Known& known : cells) {
      REQUIRE(known.cell->try_borrow_mut().has_value() == known.is_free());
      if (known.readers == kReadersMax) continue;
      REQUIRE(known.cell->try_borrow().has_value() == (known.writers == 0));
    }
    readers.compare();
    writers.compare();
  }
};

struct Operation {
  const char* name;
  void (BorrowModel::*action)(Known& known, std::size_t index);
  bool writes;
  bool tries = false;
};
constexpr Operation kOfCells[] = {
    {"borrow_mut into RefMut #", &BorrowModel::borrow_mut, true},
    {"try_borrow into Ref #", &BorrowModel::try_borrow, false, true},
    {"try_borrow_mut into RefMut #", &BorrowModel::try_borrow_mut, true, true},
    {"with", &BorrowModel::with, false},
    {"with_mut", &BorrowModel::with_mut, true},
    {"replace, with moves that try to read", &BorrowModel::replace, true},
    {"into_inner, and make a new cell", &BorrowModel::into_inner, true},
    {"destroy it, and make a new cell", &BorrowModel::destroy, true},
    {"borrow into Ref #", &BorrowModel::borrow, false}};

// Records which calls the test makes in which states. Even calls that must assert are made.
const Reach cell_reach("1c RefCell", names_of(kOfCells));

// Makes a random call. Rarely, it tries all calls, even those that assert: each needs a slow fork.
void BorrowModel::call_cell(Dice& dice) {
  const std::size_t index = dice.below(2);
  const Known& known = cells[index];
  const bool is_rare = known.writers + known.functions_running > 1 || known.readers == kReadersMax;
  if (known.is_free() || !dice.one_in(is_rare ? 2 : 16) || sweeps_left-- <= 0)
    return perform(dice.below(std::size(kOfCells)), index, dice, false);
  for (std::size_t row = 0; row < std::size(kOfCells); ++row) perform(row, index, dice, true);
}

void BorrowModel::perform(std::size_t row, std::size_t index, Dice& dice, bool may_assert) try {
  const Operation& operation = kOfCells[row];
  const std::size_t guard = dice.below(2);
  Known& known = cells[index];
  const bool conflicts =
      !operation.tries && (known.writers > 0 || (operation.writes && known.readers > 0));
  const bool must_assert = conflicts || (!operation.writes && known.readers == kReadersMax);
  if (must_assert && !may_assert) return;
  cell_reach.count(operation.name, known);
  step(call_text("cell", index, operation.name, guard));
  dice_of_call = must_assert ? nullptr : &dice;
  const auto act = [&] { (this->*operation.action)(known, guard); };
  if (!must_assert) return act();
  // The contract: a conflict "names the line of the first borrow since the cell was last free."
  const RuleScope rule(conflicts ? "own.conflict-named" : "own.leaked-guards-count");
  const Death death = death_of(act);
  REQUIRE(death.asserted());
  if (conflicts && operation.action != &BorrowModel::destroy)
    REQUIRE(excerpt(death, known.first_line) == known.first_line);
} catch (const Unwinding&) {
  // compare() checks that the exception has ended the borrow.
}

TEST_CASE("1c.33 In any sequence, a RefCell counts any number of borrows, in O(1)", "[1c.33]") {
  using M = BorrowModel;
  check_sequences<M>({&M::call_cell, &M::call_guard, &M::call_when_full}, 4000, Shrink::numbers);
  const patina::RefCell<int> cell(0);
  const auto hold_many = [&](Meter& meter) {
    std::vector<std::optional<patina::Ref<int>>> readers(meter.size());
    meter.each("borrow", [&](int i) {
      readers[i].emplace(cell.with([&](int) { return cell.borrow(); }));
      REQUIRE((cell.try_borrow() && !cell.try_borrow_mut()));
    });
    meter.each("drop the oldest reader", [&](int i) {
      readers[i].reset();
      REQUIRE(cell.try_borrow_mut().has_value() == (i + 1 == meter.size()));
    });
  };
  const RuleScope cost("own.cost");
  check_no_growth("write", [&](int i) { cell.replace(i); });
  cell.with([&](int) { check_no_growth("read too", [&](int) { return cell.try_borrow(); }); });
  check_work(hold_many);
  step_about("own.readers-or-writer", "hold 66,000 readers");
  if (Meter large(66'000); broken_rules() == 0) hold_many(large);
}

// NOLINTEND(bugprone-use-after-move)
