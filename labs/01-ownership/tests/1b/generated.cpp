// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1b: random sequences of calls on three owners and three Weaks, and what a call costs.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/share_counts.hpp>
#include <testkit/shared_value.hpp>
#include <testkit/sharing_model.hpp>
#include <testkit/work.hpp>

#include <patina/rc.hpp>

using namespace testkit;

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

struct RcModel {
  using Rc = patina::Rc<SharedValue>;
  using Weak = patina::Weak<SharedValue>;
  using BaseRc = patina::Rc<const SecondBaseOfValue>;
  // An owner and a Weak, which may belong to different values.
  struct Slot {
    std::optional<Rc> rc;
    Weak weak;
    Share owned;
    Share watched;
    std::string blamed;  // the line that a use of the moved-from Rc must blame, or kAssertion
  };
  static constexpr std::size_t kCrowd = 256;  // adding this many wraps an 8-bit count around

  SharedValues values;
  Slot slots[3];
  std::optional<BaseRc> base;
  std::vector<Rc> many_owners;
  std::vector<Weak> many_weaks;
  Share of_base, of_many_owners, of_many_weaks;
  const Slot* assigned = nullptr;
  Dice* dice_of_call = nullptr;
  int deaths_left = 4;  // limits the death tests, each of which forks a process

  explicit RcModel(bool logs = true) : values(logs) {
    for (Slot& slot : slots) destroy(slot, slot);
    values.on_drop([this] { call_from_destructor(); });
  }
  ~RcModel() { values.on_drop({}); }

  Kinds owner_kinds(const Share& share) const {
    return {{"sole owner", share.owners() == 1 && share.weaks() == 0},
            {"sole owner with Weaks", share.owners() == 1 && share.weaks() > 0},
            {"other owners", share.owners() > 1 && share.weaks() == 0},
            {"other owners and Weaks", share.owners() > 1 && share.weaks() > 0},
            {"shares with an Rc of a base", share.shares_with(of_base)},
            {"many owners", share.owners() > kCrowd},
            {"many Weaks", share.weaks() >= kCrowd},
            {"moved from", !share.has_value()}};
  }
  Kinds weak_kinds(const Share& share) const {
    return {{"to nothing", !share.has_value()},
            {"to a live value", share.owners() > 0 && !is_dying(share)},
            {"to a value that is being destroyed", is_dying(share)},
            {"to a dead value", share.has_value() && share.owners() == 0 && !is_dying(share)},
            {"last of all holders", share.owners() == 0 && share.is_alone()}};
  }
  bool is_dying(const Share& share) const { return values.is_destroying(share.address()); }

  template <class Source>
  void assign(Slot& target, Source&& source) {
    assigned = &target;
    *target.rc = std::forward<Source>(source);
    assigned = nullptr;
  }

  void assign_new(Slot& slot, Slot&) {
    Rc fresh = Rc::make(std::ref(values));
    slot.owned.own_new(&*fresh, 0);
    assign(slot, std::move(fresh));
  }
  void destroy(Slot& slot, Slot&) {
    slot.rc.emplace(Rc::make(std::ref(values)));
    slot.owned.own_new(&**slot.rc, 0);
  }
  void assign_to_itself(Slot& slot, Slot&) {
    if (slot.owned.has_value()) assign(slot, *slot.rc);
    assign(slot, std::move(*slot.rc));
  }
  void copy_assign(Slot& slot, Slot& other) {
    other.owned.own(slot.owned);
    assign(other, *slot.rc);
  }
  void move_assign(Slot& slot, Slot& other) {
    slot.blamed = kAssertion;
    other.owned.take(slot.owned);
    assign(other, std::move(*slot.rc));
  }
  void clone(Slot& slot, Slot& other) {
    other.rc.emplace(slot.rc->clone());
    other.owned.own(slot.owned);
  }
  void move(Slot& slot, Slot& other) {
    slot.blamed = this_line(1);
    other.rc.emplace(Rc(std::move(*slot.rc)));
    other.owned.take(slot.owned);
  }
  void copy_to_base(Slot& slot, Slot&) {
    base.emplace(BaseRc(*slot.rc));
    of_base.own(slot.owned);
  }
  void move_to_base(Slot& slot, Slot&) {
    slot.blamed = this_line(1);
    base.emplace(BaseRc(std::move(*slot.rc)));
    of_base.take(slot.owned);
  }
  void downgrade(Slot& slot, Slot& other) {
    other.weak = slot.rc->downgrade();
    other.watched.watch(slot.owned);
  }
  void add_many_owners(Slot& slot, Slot&) {
    std::vector<Rc>(kCrowd, *slot.rc).swap(many_owners);
    of_many_owners.own(slot.owned, kCrowd);
  }
  void add_many_weaks(Slot& slot, Slot&) {
    std::vector<Weak>(kCrowd, slot.rc->downgrade()).swap(many_weaks);
    of_many_weaks.watch(slot.owned, kCrowd);
  }
  void get_mut(Slot& slot, Slot&) {
    check(slot.rc->get_mut() == (slot.owned.is_alone() ? slot.owned.address() : nullptr),
          "own.sole-owner-writes", "get_mut gives the value iff no other owner and no Weak exists");
  }
  void make_mut(Slot& slot, Slot&) {
    const bool is_alone = slot.owned.is_alone();
    const int copies = slot.owned.copies() + (slot.owned.owners() > 1 ? 1 : 0);
    const SharedValue& value = slot.rc->make_mut();
    check(value.copies == copies, "own.copy-on-write", "make_mut copies iff the value is shared");
    if (!is_alone) slot.owned.own_new(&value, copies);
  }
  // The contract: "If the copy or the move throws, nothing has changed."
  void fail_make_mut(Slot& slot, Slot& other) {
    values.throws = true;
    try {
      make_mut(slot, other);
    } catch (const SharedValues::Refusal&) {
      // compare() checks that the failed call has changed nothing.
    }
    values.throws = false;
  }
  void try_unwrap(Slot& slot, Slot&) {
    slot.blamed = this_line(1);
    const auto value = std::move(*slot.rc).try_unwrap();
    const RuleScope rule("own.sole-owner-writes");
    REQUIRE(value.has_value() == (slot.owned.owners() == 1));
    if (!value) return;
    REQUIRE(value->copies == slot.owned.copies());
    slot.owned.let_go();
  }
  void ptr_eq_with(Slot& slot, Slot& other) {
    const Slot& second = other.owned.has_value() ? other : slot;
    REQUIRE(ptr_eq(*slot.rc, *second.rc) == slot.owned.shares_with(second.owned));
  }

  // The contract: "A value that is dead, or is just being destroyed, never comes back."
  void upgrade(Slot& slot, Slot& other) {
    const bool lives = slot.watched.owners() > 0 && !is_dying(slot.watched);
    std::optional<Rc> found = slot.weak.upgrade();
    check(found.has_value() == lives, values.dying ? "own.dead-stays-dead" : "own.weak-watches",
          "upgrade gives an owner iff the value lives");
    if (!found || !lives) return;
    other.owned.own(slot.watched);
    assign(other, std::move(*found));
  }
  void copy_weak(Slot& slot, Slot& other) {
    other.weak = slot.weak;
    other.watched.watch(slot.watched);
  }
  void move_weak(Slot& slot, Slot& other) {
    other.weak = std::move(slot.weak);
    other.watched.take(slot.watched);
  }
  void assign_weak_to_itself(Slot& slot, Slot&) { slot.weak = std::as_const(slot.weak); }
  void drop_weak(Slot& slot, Slot&) {
    const Weak dropped(std::move(slot.weak));
    slot.watched.let_go();
  }

  void call_owner(Dice& dice);
  void call_weak_of(std::size_t index, Dice& dice);
  void call_weak(Dice& dice) { call_weak_of(dice.below(3), dice); }
  // The contract: "The old value loses an owner once the new one is in place". Also, all owners
  // together hold one weak count, which they release only "after the value is destroyed".
  void call_from_destructor() {
    if (assigned != nullptr)
      check(&**assigned->rc == assigned->owned.address(), "own.assign-then-destroy",
            "the old value's destructor finds the new value in the Rc");
    for (std::size_t index = 0; index < 3; ++index)
      if (is_dying(slots[index].watched)) call_weak_of(index, *dice_of_call);
  }
  template <class Owner>
  static void compare_counts(const Owner& rc, const Share& share) {
    REQUIRE(strong_count(rc) == share.owners());
    REQUIRE(weak_count(rc) == share.weaks());
  }
  void compare() const {
    for (const Slot& slot : slots) {
      if (!slot.owned.has_value()) continue;
      const SharedValue* const value = slot.rc->operator->();
      check(value == slot.owned.address(), "an owner reaches its own value");
      check(reinterpret_cast<std::uintptr_t>(value) % alignof(SharedValue) == 0, "own.in-place",
            "the value is aligned");
      compare_counts(*slot.rc, slot.owned);
    }
    REQUIRE(values.alive == Share::values_alive());
    if (!base) return;
    check(&**base == static_cast<const SharedValue*>(of_base.address()),
          "an Rc of a base reaches that part of its value");
    compare_counts(*base, of_base);
  }
};

struct Operation {
  const char* name;
  void (RcModel::*action)(RcModel::Slot& slot, RcModel::Slot& other);
  bool needs_value = true;
};
constexpr Operation kOfOwners[] = {{"assign a new value", &RcModel::assign_new, false},
                                   {"assign it to itself", &RcModel::assign_to_itself, false},
                                   {"copy-assign it to owner #", &RcModel::copy_assign},
                                   {"move-assign it to owner #", &RcModel::move_assign},
                                   {"replace owner # with a clone", &RcModel::clone},
                                   {"move it into a new owner #", &RcModel::move},
                                   {"copy it into the Rc of a base", &RcModel::copy_to_base},
                                   {"move it into the Rc of a base", &RcModel::move_to_base},
                                   {"keep 256 copies of it", &RcModel::add_many_owners},
                                   {"keep 256 Weaks to its value", &RcModel::add_many_weaks},
                                   {"get_mut", &RcModel::get_mut},
                                   {"make_mut", &RcModel::make_mut},
                                   {"make_mut that may throw", &RcModel::fail_make_mut},
                                   {"try_unwrap", &RcModel::try_unwrap},
                                   {"ptr_eq with owner #", &RcModel::ptr_eq_with},
                                   {"destroy it, and make a new Rc", &RcModel::destroy, false},
                                   {"downgrade it into Weak #", &RcModel::downgrade}};
constexpr Operation kOfWeaks[] = {{"upgrade it into owner #", &RcModel::upgrade},
                                  {"copy-assign it to Weak #", &RcModel::copy_weak},
                                  {"move-assign it to Weak #", &RcModel::move_weak},
                                  {"move it into a Weak that dies", &RcModel::drop_weak},
                                  {"assign it to itself", &RcModel::assign_weak_to_itself}};

// These record which calls the test makes in which states. Even calls that must assert are made.
const Reach owner_reach("1b Rc", names_of(kOfOwners));
const Reach weak_reach("1b Weak", names_of(kOfWeaks));

void RcModel::call_owner(Dice& dice) {
  dice_of_call = &dice;
  const Operation& operation = kOfOwners[dice.below(std::size(kOfOwners))];
  const std::size_t index = dice.below(3);
  const std::size_t other = (index + 1 + dice.below(2)) % 3;
  Slot& slot = slots[index];
  const auto act = [&] { (this->*operation.action)(slot, slots[other]); };
  const bool must_assert = operation.needs_value && !slot.owned.has_value();
  if (must_assert && (!values.is_logged || !dice.one_in(2) || deaths_left-- <= 0)) return;
  if (values.is_logged) owner_reach.count(operation.name, owner_kinds(slot.owned));
  if (values.is_logged) step(call_text("owner", index, operation.name, other));
  if (!must_assert) return act();
  // The contract: "the Rc is live (asserts with the word "moved", and blames the move)."
  const RuleScope rule("own.no-use-after-move");
  const std::string ending = slot.blamed == kAssertion ? ending_of(act) : blame_of(act);
  REQUIRE(ending == slot.blamed);
}

void RcModel::call_weak_of(std::size_t index, Dice& dice) {
  dice_of_call = &dice;
  const Operation& operation = kOfWeaks[dice.below(std::size(kOfWeaks))];
  const std::size_t other = (index + 1 + dice.below(2)) % 3;
  const char* const subject = values.dying ? "in the value's destructor, Weak" : "Weak";
  if (values.is_logged) weak_reach.count(operation.name, weak_kinds(slots[index].watched));
  if (values.is_logged) step(call_text(subject, index, operation.name, other));
  (this->*operation.action)(slots[index], slots[other]);
}

TEST_CASE("1b.35 In any sequence, an Rc counts any number of owners, in O(1)", "[1b.35]") {
  check_sequences<RcModel>({&RcModel::call_owner, &RcModel::call_weak}, 6000, Shrink::numbers);
  if (broken_rules() > 0) return;
  const auto hold_many = SharingModel<patina::Rc, patina::Weak>::hold_many;
  {
    RcModel model(false);
    Dice dice(seed());
    const RuleScope memory("own.memory-freed");
    check_no_growth("call an owner and a Weak", [&](int) {
      model.call_owner(dice);
      model.call_weak(dice);
    });
    const RuleScope cost("own.cost");
    check_work(hold_many);
  }
  step("hold 66,000 owners, and then as many weak pointers");
  if (Meter large(66'000); broken_rules() == 0) hold_many(large);
}

// NOLINTEND(bugprone-use-after-move)
