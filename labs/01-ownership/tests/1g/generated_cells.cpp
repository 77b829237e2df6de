// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1g: random sequences of calls on three cells, for four kinds of value.
#include <testkit/awkward.hpp>
#include <testkit/catch.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
// This include makes the grader put this file into the same test program as token_rules.cpp. Files
// that include work.hpp are built separately from those that do not.
#include <testkit/work.hpp>

#include <patina/token.hpp>

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <utility>

using namespace testkit;

// A token's brand is the type of the function passed to with_token. Wrapping each function in this
// one type gives all tokens the same brand, so a cell can be used with later tokens too.
struct WithCells {
  std::function<void(patina::Token<WithCells>&)> body;
  void operator()(patina::Token<WithCells>& token) const { body(token); }
};

// The structs below describe kinds of value that generic code may treat differently: a small
// trivial type, a large one, a move-only one, and one whose moves are not noexcept.
struct PlainValues {
  using Value = int;
  static constexpr const char* kName = "an int";
  static Value make(int number) { return number; }
  static int number_of(const Value& value) { return value; }
};
struct LargeValues {
  using Value = std::array<char, 101>;
  static constexpr const char* kName = "an array of 101 bytes";
  static Value make(int number) {
    Value value{};
    value.fill(static_cast<char>(number));
    return value;
  }
  static int number_of(const Value& value) { return value == make(value[0]) ? value[0] : -1; }
};
// A value that points to itself, like a short std::string. Copying its bytes is not a valid move.
struct Anchored {
  explicit Anchored(int first) : number(first) {}
  Anchored(Anchored&& other) noexcept : number(std::exchange(other.number, -1)) {}
  Anchored& operator=(Anchored&& other) noexcept {
    number = other.number;
    other.number = -1;
    return *this;
  }
  int number;
  const Anchored* self = this;
};
struct AnchoredValues {
  using Value = Anchored;
  static constexpr const char* kName = "a move-only value that points to itself";
  static Value make(int number) { return Anchored(number); }
  static int number_of(const Value& value) { return value.self == &value ? value.number : -2; }
};
struct AwkwardValues {
  using Value = Awkward;
  static constexpr const char* kName = "a value whose moves are not noexcept";
  static Value make(int number) { return Awkward("value", number); }
  static int number_of(const Value& value) { return value.value(); }
};

constexpr const char* kOfCells[] = {"write # through borrow_mut", "replace its value with #",
                                    "swap it with cell #", "swap it with itself",
                                    "into_inner, and make a new cell of #"};
// Records which operations the test performs in which states. No combination is excluded.
const Reach cell_reach("1g cells", {std::begin(kOfCells), std::end(kOfCells)});

template <class Values>
struct CellModel {
  using Cell = patina::GhostCell<typename Values::Value, WithCells>;
  using Token = patina::Token<WithCells>;
  Cell cells[3] = {Cell(Values::make(0)), Cell(Values::make(1)), Cell(Values::make(2))};
  int numbers[3] = {0, 1, 2};
  bool was_used[3] = {};

  CellModel() {
    step(std::string("cells 0, 1 and 2 hold their numbers, each as ") + Values::kName);
  }

  void call(Dice& dice, Token& token) {
    const std::size_t operation = dice.below(std::size(kOfCells));
    const std::size_t index = dice.below(3);
    const std::size_t other = (index + 1 + dice.below(2)) % 3;
    const int number = static_cast<int>(other);
    const Cell& cell = cells[index];
    int& expected = numbers[index];
    cell_reach.count(kOfCells[operation], Kinds{{Values::kName, true},
                                                {"a new cell", !was_used[index]},
                                                {"a used cell", was_used[index]},
                                                {"equal values", expected == numbers[other]}});
    step(call_text("cell", index, kOfCells[operation], other));
    was_used[index] = operation != 4;
    if (operation == 2) {
      cell.swap(cells[other], token);
      return std::swap(expected, numbers[other]);
    }
    if (operation == 3) return cell.swap(cell, token);
    const int old_number = std::exchange(expected, number);
    if (operation == 0) {
      cell.borrow_mut(token) = Values::make(number);
      return;
    }
    const int returned =
        Values::number_of(operation == 1 ? cell.replace(Values::make(number), token)
                                         : std::move(cells[index]).into_inner());
    REQUIRE(returned == old_number);
    if (operation == 1) return;
    std::destroy_at(&cells[index]);
    ::new (&cells[index]) Cell(Values::make(number));
  }
  void call_with_token(Dice& dice) {
    patina::with_token(WithCells{[&](Token& token) { call(dice, token); }});
  }
  void compare() const {
    patina::with_token(WithCells{[&](Token& token) { compare_with(token); }});
  }
  void compare_with(Token& token) const {
    // The contract: replace, swap and into_inner work "by a move".
    check(lives().copies == 0, "no value is copied");
    for (std::size_t index = 0; index < 3; ++index) {
      const auto& value = cells[index].borrow(std::as_const(token));
      const RuleScope rule("own.token-opens");
      const int number_in_cell = Values::number_of(value);
      if (number_in_cell != numbers[index]) step(numbered("read cell ", index));
      REQUIRE(number_in_cell == numbers[index]);
      // The contract: "A cell is as small as its value".
      check(sizeof(Cell) == sizeof(value), "a cell is as small as its value");
      check(&value == &cells[index].borrow_mut(token), "borrow and borrow_mut reach one object");
    }
  }
};

template <class Values>
static void check_cells() {
  if (broken_rules() > 0) return;
  check_sequences<CellModel<Values>>({&CellModel<Values>::call_with_token}, 600, Shrink::numbers);
}

TEST_CASE("1g.12 In any sequence, each cell holds the value that was last moved into it",
          "[1g.12]") {
  check_cells<PlainValues>();
  check_cells<LargeValues>();
  check_cells<AnchoredValues>();
  check_cells<AwkwardValues>();
}
