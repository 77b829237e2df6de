// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: random sequences of borrows of two RefCells, and what a borrow costs.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/ref_cell.hpp>

using namespace testkit;

struct BorrowModel {
  struct Known {
    patina::RefCell<int> cell{0};
    std::weak_ptr<std::string> first_line;  // all guards of the cell share it
    bool is_written = false;
  };
  std::array<Known, 2> cells;
  std::deque<std::pair<patina::Ref<int>, std::shared_ptr<std::string>>> readers;
  std::deque<std::pair<patina::RefMut<int>, std::shared_ptr<std::string>>> writers;
  int conflicts_left = 3;  // each takes a process

  void borrow(Dice& dice) {
    Known& known = cells[dice.below(2)];
    auto first = known.first_line.lock();
    if (first && known.is_written) return;
    known.is_written = !first && dice.one_in(2);
    step(numbered(known.is_written ? "write cell " : "read cell ", &known - cells.data()));
    const auto keep = [&](auto& guards, auto guard, const std::string& line) {
      if (!first) known.first_line = first = std::make_shared<std::string>(line);
      guards.emplace_back(std::move(guard), first);
    };
    if (known.is_written) return keep(writers, known.cell.borrow_mut(), this_line());
    if (dice.one_in(2)) return keep(readers, known.cell.borrow(), this_line());
    keep(readers, known.cell.try_borrow().value(), this_line());
  }
  void drop(Dice& dice) {
    const auto among = [&](auto& guards) {
      if (guards.empty()) return;
      step("map a guard, assign the newest of its kind to it, and drop the newest");
      auto& some = guards[dice.below(guards.size())];
      some.first = std::move(some.first).map(std::identity());
      some = std::move(guards.back());
      guards.pop_back();
    };
    dice.one_in(2) ? among(readers) : among(writers);
  }
  void conflict(Dice& dice) {
    const Known& known = cells[dice.below(2)];
    const auto line = known.first_line.lock();
    if (!line || !dice.one_in(4) || conflicts_left-- <= 0) return;
    step_about("own.conflict-named", "replace the value of a borrowed cell");
    REQUIRE(excerpt(death_of([&] { known.cell.replace(0); }), *line) == *line);
  }
  void compare() const {
    for (const auto& [cell, first_line, is_written] : cells) {
      const bool is_free = first_line.expired();
      REQUIRE(cell.try_borrow_mut().has_value() == is_free);
      REQUIRE(cell.try_borrow().has_value() == (is_free || !is_written));
      if (!is_written) CHECK_THROWS_AS(cell.with([](int value) { throw value; }), int);
    }
  }
};

TEST_CASE("1c.33 In any sequence, a RefCell counts any number of borrows, in O(1)", "[1c.33]") {
  using M = BorrowModel;
  check_sequences<M>({&M::borrow, &M::drop, &M::conflict}, 6000);
  const patina::RefCell<int> cell(0);
  const auto hold_many = [&](Meter& meter) {
    std::deque<patina::Ref<int>> readers;
    const auto compare = [&] { REQUIRE(cell.try_borrow_mut().has_value() == readers.empty()); };
    meter.each("borrow", [&](int) { readers.push_back(cell.try_borrow().value()), compare(); });
    meter.each("drop the oldest reader", [&](int) { readers.pop_front(), compare(); });
  };
  const RuleScope cost("own.cost");
  check_no_growth("write", [&](int i) { cell.replace(i); });
  cell.with([&](int) { check_no_growth("read too", [&](int) { return cell.try_borrow(); }); });
  check_work(hold_many);
  step_about("own.readers-or-writer", "hold 66,000 readers");
  if (Meter large(66'000); broken_rules() == 0) hold_many(large);
}
