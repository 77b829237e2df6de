// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: random calls on three Owners and three Borrows, and a check that memory use does not grow.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/arena.hpp>
#include <patina/owner.hpp>

#include <functional>
#include <optional>
#include <string>
#include <utility>

using namespace testkit;

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

struct OwnerModel {
  using Owner = patina::Owner<Reentrant>;
  static constexpr int kNone = -1;
  // An Owner and a Borrow, which may belong to different values. Numbers identify the values.
  struct Slot {
    std::optional<Owner> owner;
    int owned = kNone;
    const Reentrant* address = nullptr;
    bool is_reset = false;
    std::optional<patina::Borrow<const Reentrant>> borrow;
    int borrowed = kNone;
    std::string taken_at;
    bool died_by_reset = false;
  };

  Callbacks callbacks;
  int values_made = 0;
  int dying = kNone;
  int last_reset = kNone;
  std::string line_of_reset;
  const Slot* assigned = nullptr;
  Dice* dice_of_call = nullptr;
  bool has_used_empty_owner = false;
  int deaths_left = 3;  // limits the death tests, each of which forks a process
  Slot slots[3];

  OwnerModel() {
    for (Slot& slot : slots) {
      destroy(slot, slot);
      borrow(slot, slot);
    }
    callbacks.on_drop = [this] { call_from_destructor(); };
  }
  ~OwnerModel() { callbacks.on_drop = nullptr; }

  const Slot* owner_of(int value) const {
    for (const Slot& slot : slots)
      if (slot.owned == value) return &slot;
    return nullptr;
  }
  int borrows_of(int value) const {
    int count = 0;
    for (const Slot& slot : slots) count += slot.borrowed == value ? 1 : 0;
    return count;
  }
  Kinds owner_kinds(const Slot& slot) const {
    return {{"not borrowed", slot.owned != kNone && borrows_of(slot.owned) == 0},
            {"borrowed", borrows_of(slot.owned) > 0},
            {"moved from", slot.owned == kNone && !slot.is_reset},
            {"reset", slot.owned == kNone && slot.is_reset}};
  }
  Kinds borrow_kinds(const Slot& slot) const {
    const bool is_alive = owner_of(slot.borrowed) != nullptr;
    const bool is_dead = !is_alive && slot.borrowed != dying;
    return {{"its value lives", is_alive},
            {"its value is being destroyed", slot.borrowed == dying},
            {"its Owner was reset", is_dead && slot.died_by_reset},
            {"its value died in another way", is_dead && !slot.died_by_reset},
            {"last Borrow of a dead value", !is_alive && borrows_of(slot.borrowed) == 1}};
  }

  // Updates the model before the real call, because the old value's destructor checks the model.
  void expect(Slot& slot, int value, const Reentrant* address) {
    dying = std::exchange(slot.owned, value);
    slot.address = address;
    slot.is_reset = false;
  }
  void assign(Slot& target, Owner&& source) {
    assigned = &target;
    *target.owner = std::move(source);
    assigned = nullptr;
  }
  Owner make_for(Slot& slot) {
    Owner fresh = Owner::make("value", values_made, std::ref(callbacks));
    expect(slot, values_made++, &*fresh);
    return fresh;
  }

  void assign_new(Slot& slot, Slot&) { assign(slot, make_for(slot)); }
  void destroy(Slot& slot, Slot&) { slot.owner.emplace(make_for(slot)); }
  void assign_to_itself(Slot& slot, Slot&) { assign(slot, std::move(*slot.owner)); }
  void move_assign(Slot& slot, Slot& other) {
    expect(other, std::exchange(slot.owned, kNone), slot.address);
    assign(other, std::move(*slot.owner));
  }
  void move(Slot& slot, Slot& other) {
    expect(other, std::exchange(slot.owned, kNone), slot.address);
    other.owner.emplace(std::move(*slot.owner));
  }
  void reset(Slot& slot, Slot&) {
    if (slot.owned == kNone) return slot.owner->reset();
    for (Slot& each : slots) each.died_by_reset |= each.borrowed == slot.owned;
    last_reset = slot.owned;
    expect(slot, kNone, nullptr);
    slot.is_reset = true;
    line_of_reset = this_line(1);
    slot.owner->reset();
  }
  void use_owner(Slot& slot, Slot&) {
    check(&**slot.owner == slot.address, "own.borrow-reaches", "an Owner reaches its own value");
  }
  void borrow(Slot& slot, Slot& other) {
    other.taken_at = this_line(1);
    other.borrow.emplace(slot.owner->borrow());
    other.borrowed = slot.owned;
    other.died_by_reset = false;
  }
  void borrow_const(Slot& slot, Slot& other) {
    other.taken_at = this_line(1);
    *other.borrow = std::as_const(*slot.owner).borrow();
    other.borrowed = slot.owned;
    other.died_by_reset = false;
  }

  static void expect_copy(const Slot& source, Slot& target) {
    target.borrowed = source.borrowed;
    target.taken_at = source.taken_at;
    target.died_by_reset = source.died_by_reset;
  }
  // The contract: "A move is a copy, so a moved-from Borrow stays valid."
  void move_borrow(Slot& slot, Slot& other) {
    other.borrow.emplace(std::move(*slot.borrow));
    expect_copy(slot, other);
  }
  void assign_borrow(Slot& slot, Slot& other) {
    *other.borrow = *slot.borrow;
    expect_copy(slot, other);
  }
  void move_assign_borrow(Slot& slot, Slot& other) {
    // NOLINTNEXTLINE(performance-move-const-arg): a learner's Borrow may have a move assignment.
    *other.borrow = std::move(*slot.borrow);
    expect_copy(slot, other);
  }
  void overwrite_borrow(Slot& slot, Slot& other) { assign_borrow(other, slot); }
  void assign_borrow_to_itself(Slot& slot, Slot&) { assign_borrow(slot, slot); }
  void use_borrow(Slot& slot, Slot&) {
    const Reentrant* const value = slot.borrow->operator->();
    const Slot* const owner = owner_of(slot.borrowed);
    if (owner != nullptr)
      check(value == owner->address, "own.borrow-reaches", "a Borrow reaches its own value");
  }

  void use_empty_owner(std::size_t index, std::size_t other);
  void call_owner(Dice& dice);
  void call_borrow_of(std::size_t index, Dice& dice);
  void call_borrow(Dice& dice) { call_borrow_of(dice.below(3), dice); }
  // The contract: "the old value is destroyed once the new one is in place", and "The value's
  // destructor may use Borrows meanwhile".
  void call_from_destructor() {
    if (assigned != nullptr)
      check(&**assigned->owner == assigned->address, "own.assign-then-destroy",
            "the old value's destructor finds the new value in the Owner");
    compare_borrows();
    for (std::size_t index = 0; index < 3; ++index)
      if (slots[index].borrowed == dying) call_borrow_of(index, *dice_of_call);
  }
  // The contract of is_alive: "The answer is no as soon as its destructor has begun."
  void compare_borrows() const {
    for (const Slot& slot : slots)
      check(slot.borrow->is_alive() == (owner_of(slot.borrowed) != nullptr), "own.no-false-life",
            "is_alive is true iff the value has an Owner and its destructor has not begun");
  }
  void compare() {
    dying = kNone;
    compare_borrows();
    // The contract: "A const Owner gives const access."
    for (const Slot& slot : slots)
      check(slot.owned == kNone || slot.owner->operator->() == slot.address, "own.borrow-reaches",
            "-> of a const Owner reaches its value");
    int values_owned = 0;
    for (const Slot& slot : slots) values_owned += slot.owned != kNone ? 1 : 0;
    const RuleScope rule("own.value-dies-with-owner");
    REQUIRE(lives().alive == values_owned);
  }
};

// What an operation must do if its Owner or Borrow has no value.
enum class IfNone { works, asserts, unspecified };
struct Operation {
  const char* name;
  void (OwnerModel::*action)(OwnerModel::Slot& slot, OwnerModel::Slot& other);
  IfNone if_none = IfNone::works;
};
constexpr Operation kOfOwners[] = {
    {"reset", &OwnerModel::reset},
    {"assign a new value", &OwnerModel::assign_new},
    {"destroy it, and make a new Owner", &OwnerModel::destroy},
    {"assign it to itself", &OwnerModel::assign_to_itself, IfNone::unspecified},
    {"assign it to Owner #", &OwnerModel::move_assign, IfNone::unspecified},
    {"move it into a new Owner #", &OwnerModel::move, IfNone::unspecified},
    {"use *", &OwnerModel::use_owner, IfNone::asserts},
    {"assign the const borrow() to Borrow #", &OwnerModel::borrow_const, IfNone::asserts},
    {"convert borrow() into a new Borrow #", &OwnerModel::borrow, IfNone::asserts}};
constexpr Operation kOfBorrows[] = {{"use ->", &OwnerModel::use_borrow, IfNone::asserts},
                                    {"move it into a new Borrow #", &OwnerModel::move_borrow},
                                    {"copy-assign it to Borrow #", &OwnerModel::assign_borrow},
                                    {"move-assign it to Borrow #", &OwnerModel::move_assign_borrow},
                                    {"assign it to itself", &OwnerModel::assign_borrow_to_itself},
                                    {"assign Borrow # to it", &OwnerModel::overwrite_borrow}};

// The contract does not let an Owner without a value be the source of a move.
const Reach owner_reach("1d Owner", names_of(kOfOwners),
                        {{"assign it to itself", "moved from"},
                         {"assign it to itself", "reset"},
                         {"assign it to Owner #", "moved from"},
                         {"assign it to Owner #", "reset"},
                         {"move it into a new Owner #", "moved from"},
                         {"move it into a new Owner #", "reset"}});
const Reach borrow_reach("1d Borrow", names_of(kOfBorrows));

void OwnerModel::use_empty_owner(std::size_t index, std::size_t other) {
  for (const Operation& operation : kOfOwners) {
    if (operation.if_none != IfNone::asserts) continue;
    owner_reach.count(operation.name, owner_kinds(slots[index]));
    step_about("own.no-use-after-move", call_text("Owner", index, operation.name, other));
    const auto act = [&] { (this->*operation.action)(slots[index], slots[other]); };
    REQUIRE(ending_of(act) == kAssertion);
  }
}

void OwnerModel::call_owner(Dice& dice) {
  dice_of_call = &dice;
  const Operation& operation = kOfOwners[dice.below(std::size(kOfOwners))];
  const std::size_t index = dice.below(3);
  const std::size_t other = (index + 1 + dice.below(2)) % 3;
  const IfNone outcome = slots[index].owned == kNone ? operation.if_none : IfNone::works;
  if (outcome == IfNone::asserts && !std::exchange(has_used_empty_owner, true))
    use_empty_owner(index, other);
  if (outcome != IfNone::works) return;
  owner_reach.count(operation.name, owner_kinds(slots[index]));
  step(call_text("Owner", index, operation.name, other));
  (this->*operation.action)(slots[index], slots[other]);
}

void OwnerModel::call_borrow_of(std::size_t index, Dice& dice) {
  const Operation& operation = kOfBorrows[dice.below(std::size(kOfBorrows))];
  const std::size_t other = (index + 1 + dice.below(2)) % 3;
  Slot& slot = slots[index];
  const auto act = [&] { (this->*operation.action)(slot, slots[other]); };
  const bool must_assert = operation.if_none == IfNone::asserts && !owner_of(slot.borrowed);
  if (must_assert && deaths_left-- <= 0) return;
  borrow_reach.count(operation.name, borrow_kinds(slot));
  const char* const subject = dying == kNone ? "Borrow" : "in the value's destructor, Borrow";
  step(call_text(subject, index, operation.name, other));
  if (!must_assert) return act();
  // The contract: the assertion "blames the line of the reset() that destroyed the value",
  // otherwise "the line where this Borrow was taken". After later resets it "may blame any line";
  // test 1d.21 checks the case in which no value was made in between.
  const RuleScope rule("own.referent-outlived");
  if (slot.died_by_reset && slot.borrowed != last_reset) {
    CHECK(ending_of(act) == kAssertion);
    return;
  }
  const std::string& blamed = slot.died_by_reset ? line_of_reset : slot.taken_at;
  CHECK(blame_of(act) == blamed);
}

TEST_CASE("1d.38 In any sequence a Borrow knows its value, and no Owner or Arena grows with use",
          "[1d.38]") {
  using M = OwnerModel;
  check_sequences<M>({&M::call_owner, &M::call_borrow}, 3000, Shrink::numbers);
  if (broken_rules() > 0) return;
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

// NOLINTEND(bugprone-use-after-move)
