// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1h: random sequences of clone, filter_map and map_split on the guards of one RefCell.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/ref_split.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

namespace {

using namespace testkit;
using SmallCell = patina::RefCell<int, std::int8_t>;
using Reader = patina::Ref<int, std::int8_t>;
using Writer = patina::RefMut<int, std::int8_t>;
struct Thrown {};

// The base of the function objects that are passed to filter_map and map_split. It counts its
// calls, so the test notices if a copy was called instead.
struct Chooser {
  const SmallCell* cell;
  int* first;
  int* second;
  bool throws;
  int calls = 0;
  const int* argument = nullptr;
  bool was_borrowed = false;

  void note_call(const int& value) {
    ++calls;
    argument = &value;
    was_borrowed = !cell->try_borrow_mut().has_value();
    if (throws) throw Thrown();
  }
};
struct Finder : Chooser {
  int* operator()(const int& value) { return note_call(value), first; }
};
struct Splitter : Chooser {
  std::tuple<int&, int&> operator()(const int& value) {
    return note_call(value), std::tie(*first, *second);
  }
};

enum GuardCall { kFind, kMiss, kFindThrows, kSplit, kSplitThrows, kSplitTwice, kClone, kDrop };
constexpr const char* kGuardCalls[] = {"filter_map finds a part, into guard #",
                                       "filter_map finds nothing",
                                       "filter_map with a function that throws",
                                       "map_split into the two other guards",
                                       "map_split with a function that throws",
                                       "map_split into the same part twice",
                                       "clone it into guard #",
                                       "drop it"};
const std::vector<std::string_view> guard_calls(std::begin(kGuardCalls), std::end(kGuardCalls));
const Reach reader_reach("1h Ref", guard_calls);
const Reach writer_reach("1h RefMut", guard_calls, {{kGuardCalls[kClone], "*"}});

template <class Guard>
struct GuardModel {
  static constexpr bool kWrites = std::is_same_v<Guard, Writer>;
  struct Slot {
    std::optional<Guard> guard;
    int* part = nullptr;  // null if the guard holds no borrow
  };

  SmallCell cell{0};
  int* const whole = cell.with_mut([](int& value) { return &value; });
  int heap_parts[8] = {};  // simulate parts outside the value, such as the elements of a vector
  Slot slots[3];
  int deaths_left = 3;  // limits the death tests, each of which forks a process

  int borrows() const {
    int count = 0;
    for (const Slot& slot : slots) count += slot.part != nullptr ? 1 : 0;
    return count;
  }
  Kinds kinds(const Slot& slot) const {
    return {{"of the whole value", slot.part == whole},
            {"of a part", slot.part != nullptr && slot.part != whole},
            {"the only guard", slot.part != nullptr && borrows() == 1},
            {"one of several", slot.part != nullptr && borrows() > 1},
            {"moved from", slot.part == nullptr}};
  }
  // Picks a random part: the guard's own part, or one that no guard refers to. Never returns
  // `taken`.
  int* draw_part(const Slot& slot, const int* taken, Dice& dice) {
    if (slot.part != nullptr && slot.part != taken && dice.one_in(3)) return slot.part;
    for (std::size_t i = dice.below(8);; ++i) {
      int* const part = &heap_parts[i % 8];
      bool is_free = part != taken;
      for (const Slot& each : slots) is_free = is_free && each.part != part;
      if (is_free) return part;
    }
  }
  static void keep(Slot& slot, Guard& guard, int* part) {
    slot.guard.emplace(std::move(guard));
    slot.part = part;
  }
  Guard new_guard() const {
    if constexpr (kWrites)
      return cell.borrow_mut();
    else
      return cell.borrow();
  }
  void borrow(Dice& dice) {
    const std::size_t index = dice.below(3);
    if (kWrites && borrows() > 0) return;
    step(call_text("guard", index, kWrites ? "borrow_mut" : "borrow", 0));
    Guard guard = new_guard();
    keep(slots[index], guard, whole);
  }

  // The contract: "If `find` returns null, returns nothing, and `guard` lives on."
  void narrow(Slot& slot, Slot& target, Finder& find) {
    std::optional<Guard> found = patina::filter_map(std::move(*slot.guard), find);
    check(found.has_value() == (find.first != nullptr), "own.guard-of-part",
          "filter_map returns a guard iff its function finds a part");
    if (!found) return;
    slot.part = nullptr;
    keep(target, *found, find.first);
  }
  // The contract: "`guard` is gone, unless `split` throws", and "the halves keep its order".
  static constexpr unsigned kLineOfSplit = __LINE__ + 2;
  void split(Slot& slot, Slot& first, Slot& second, Splitter& splitter) {
    auto halves = patina::map_split(std::move(*slot.guard), splitter);
    slot.part = nullptr;
    keep(first, halves.first, splitter.first);
    keep(second, halves.second, splitter.second);
  }
  void act(GuardCall call, Slot& slot, Slot& next, Slot& last, const Chooser& chooser) {
    if (call == kDrop) {
      slot.guard.reset();
      slot.part = nullptr;
      return;
    }
    if constexpr (!kWrites) {
      if (call == kClone) {
        Guard copy = patina::clone(*slot.guard);
        return keep(next, copy, slot.part);
      }
    }
    Finder find{chooser};
    Splitter splitter{chooser};
    const Chooser& used = call < kSplit ? static_cast<Chooser&>(find) : splitter;
    const int* const part = slot.part;
    bool has_thrown = false;
    try {
      call < kSplit ? narrow(slot, next, find) : split(slot, next, last, splitter);
    } catch (const Thrown&) {
      // The rule own.guard-handed-on: a function that fails "leaves the guard as it is".
      has_thrown = true;
    }
    // A call on a moved-from guard should have asserted. The caller reports that it did not.
    if (part == nullptr) return;
    const RuleScope rule("own.called-once");
    check(used.calls == 1, "the function itself is called, and only once");
    check(used.argument == part, "the function gets the guard's own value, and no copy");
    check(has_thrown == used.throws, "an exception of the function reaches the caller");
    check(used.was_borrowed, "own.guard-of-part", "the cell is borrowed while the function runs");
  }

  void call_guard(Dice& dice) {
    const auto call = static_cast<GuardCall>(dice.below(std::size(kGuardCalls)));
    const std::size_t index = dice.below(3);
    Slot& slot = slots[index];
    if (!slot.guard || (kWrites && call == kClone)) return;
    const bool overlaps = kWrites && call == kSplitTwice && slot.part != nullptr;
    const bool must_assert = overlaps || (slot.part == nullptr && call != kDrop);
    if (must_assert && deaths_left-- <= 0) return;
    Chooser chooser{&cell, call == kMiss ? nullptr : draw_part(slot, nullptr, dice), nullptr,
                    call == kFindThrows || call == kSplitThrows};
    chooser.second = call == kSplit ? draw_part(slot, chooser.first, dice) : chooser.first;
    (kWrites ? writer_reach : reader_reach).count(kGuardCalls[call], kinds(slot));
    step(call_text(slot.part != nullptr ? "guard" : "moved-from guard", index, kGuardCalls[call],
                   (index + 1) % 3));
    const auto run = [&] {
      act(call, slot, slots[(index + 1) % 3], slots[(index + 2) % 3], chooser);
    };
    if (!must_assert) return run();
    // The contract: "the halves do not overlap, `guard` has not been moved from [...] (all assert;
    // the first blames `where`, with a sentence that has the word "overlap")."
    const RuleScope rule(overlaps ? "own.halves-apart" : "own.no-use-after-move");
    const Death death = death_of(run);
    REQUIRE(death.asserted());
    if (!overlaps) return;
    REQUIRE(death.says("overlap"));
    REQUIRE(blame_in(death) == own_line(kLineOfSplit));
  }
  void drop_all(Dice& dice) {
    for (std::size_t left = 3, index = dice.below(3); left > 0; --left, index = (index + 1) % 3) {
      if (slots[index].part == nullptr) continue;
      step(call_text("guard", index, "drop it", 0));
      act(kDrop, slots[index], slots[index], slots[index], {});
      compare();
    }
  }

  // The contract: "The cell is free again when all halves are destroyed, in whatever order."
  void compare() const {
    const bool is_cell_free = cell.try_borrow_mut().has_value();
    const bool has_no_guard = borrows() == 0;
    REQUIRE(is_cell_free == has_no_guard);
    check(cell.try_borrow().has_value() == (!kWrites || is_cell_free),
          "the cell can be read iff no RefMut lives");
    for (const Slot& slot : slots)
      check(slot.part == nullptr || &**slot.guard == slot.part, "own.guard-of-part",
            "each guard reaches the part that the function chose for it, and no copy");
  }
};

template <class Guard>
void check_guards() {
  using M = GuardModel<Guard>;
  if (broken_rules() > 0) return;
  check_sequences<M>({&M::borrow, &M::call_guard, &M::call_guard, &M::drop_all}, 6000,
                     Shrink::numbers);
}

}  // namespace

TEST_CASE("1h.25 In any sequence, a cell is borrowed until its last guard of a part is gone",
          "[1h.25]") {
  check_guards<Reader>();
  check_guards<Writer>();
  if (broken_rules() > 0) return;
  // The contract of clone: "one more reader can be counted". In the RefCell of task 1c, an 8-bit
  // count holds 127 readers, so the 128th must assert.
  step_about("own.leaked-guards-count", "clone a Ref until an 8-bit count is full");
  const SmallCell cell(0);
  std::optional<Reader> readers[127];
  readers[0].emplace(cell.borrow());
  for (std::size_t i = 1; i < 127; ++i) readers[i].emplace(patina::clone(*readers[i - 1]));
  step_about("own.leaked-guards-count", "clone it once more");
  REQUIRE(ending_of([&] { static_cast<void>(patina::clone(*readers[0])); }) == kAssertion);
}

// NOLINTEND(bugprone-use-after-move)
