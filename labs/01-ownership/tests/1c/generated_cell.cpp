// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1c: random sequences of calls on two Cells. The values' move operations and destructors call
// those same Cells.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/sequences.hpp>

#include <patina/cell.hpp>

#include <utility>

using namespace testkit;

// A value that checks that it is never destroyed inside a Cell. Otherwise, code that its destructor
// calls would find no live value in that Cell.
struct Resident : Reentrant {
  static inline Callbacks callbacks;
  static inline const void* cells[2] = {};

  explicit Resident(int number = 0) : Reentrant("value", number, callbacks) {}
  Resident(Resident&&) noexcept = default;
  Resident& operator=(Resident&&) noexcept = default;
  ~Resident() { check(this != cells[0] && this != cells[1], "no value is destroyed in its Cell"); }
};

// Records which operations the test performs in which states. No combination is excluded, because
// the contract says: "T's own code (a destructor, a move) may use this same cell at any time, and
// always finds a live value in it." get() is not listed, because a Cell<Resident> has no get().
const Reach reach("1c Cell", {"set", "replace", "take", "swap", "swap with itself"});

struct CellModel {
  using Cell = patina::Cell<Resident>;

  Callbacks& callbacks = Resident::callbacks;
  const Cell cells[2] = {Cell(Resident(1)), Cell(Resident(2))};
  int numbers[2] = {1, 2};
  int last_number = 2;
  bool is_moving = false;
  Dice* dice_of_call = nullptr;

  CellModel() {
    Resident::cells[0] = &cells[0];
    Resident::cells[1] = &cells[1];
  }
  ~CellModel() {
    Resident::cells[0] = nullptr;
    Resident::cells[1] = nullptr;
  }

  void begin(const char* operation, const char* text, std::size_t index) const {
    reach.count(operation, Kinds{{"at rest", !callbacks.is_running},
                                 {"holds a default value", numbers[index] == 0},
                                 {"inside a move", is_moving},
                                 {"inside a destructor", callbacks.is_running && !is_moving}});
    step(numbered(text, index));
  }
  void expect(const Resident& found, int number) const {
    check(found.value() == number, "own.cell-travels",
          "the Cell gives back the value that was put in last");
  }
  void act(Dice& dice) {
    const std::size_t operation = dice.below(5);
    const std::size_t index = dice.below(2);
    const Cell& cell = cells[index];
    if (operation == 0) {
      begin("set", "set cell ", index);
      numbers[index] = ++last_number;
      cell.set(Resident(last_number));
    } else if (operation == 1) {
      begin("replace", "replace the value of cell ", index);
      const int old_number = std::exchange(numbers[index], ++last_number);
      expect(cell.replace(Resident(last_number)), old_number);
    } else if (operation == 2) {
      begin("take", "take the value of cell ", index);
      const int old_number = std::exchange(numbers[index], 0);
      expect(cell.take(), old_number);
    } else if (operation == 3) {
      begin("swap", "swap the other cell with cell ", index);
      std::swap(numbers[0], numbers[1]);
      cell.swap(cells[1 - index]);
    } else {
      begin("swap with itself", "swap with itself: cell ", index);
      cell.swap(cell);
    }
  }
  // Runs inside a move of the value, in the middle of a call on a Cell. The contract does not say
  // which values the cells hold at that moment. So this function takes both values out, makes a
  // call of its own, and puts them back. The outer call must end as if nothing had happened.
  void act_in_move() {
    if (!dice_of_call->one_in(2)) return;
    step("a move takes the values out of both Cells, and puts others in");
    is_moving = true;
    const int expected[2] = {numbers[0], numbers[1]};
    Resident first = cells[0].replace(Resident());
    Resident second = cells[1].replace(Resident());
    numbers[0] = 0;
    numbers[1] = 0;
    act(*dice_of_call);
    step("the move puts back what it has found");
    cells[0].set(std::move(first));
    cells[1].set(std::move(second));
    numbers[0] = expected[0];
    numbers[1] = expected[1];
    is_moving = false;
  }

  void call_with_moves(Dice& dice) {
    dice_of_call = &dice;
    callbacks.on_move = [this] { act_in_move(); };
    act(dice);
    callbacks.on_move = nullptr;
  }
  // The contract: set() "Puts `value` in, and only then destroys the old value."
  void call_with_destructor(Dice& dice) {
    callbacks.on_drop = [&] {
      step("the destructor of the old value uses the Cells");
      act(dice);
    };
    act(dice);
    callbacks.on_drop = nullptr;
  }
  void compare() const {
    for (std::size_t index = 0; index < 2; ++index) {
      Resident found = cells[index].take();
      expect(found, numbers[index]);
      cells[index].set(std::move(found));
    }
    check(lives().alive == 2, "own.cell-travels", "only the values in the two Cells live");
  }
};

TEST_CASE("1c.20 A Cell always holds a live value: no function destroys the value inside it",
          "[1c.20]") {
  using M = CellModel;
  check_sequences<M>({&M::act, &M::call_with_moves, &M::call_with_destructor}, 400,
                     Shrink::numbers);
}
