// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1a: random sequences of all the ways to transfer a value among three Boxes.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/box.hpp>

#include <optional>
#include <string>
#include <utility>

using namespace testkit;

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

struct Value {
  Value() = default;
  // The copy constructor exists so that a Box that wrongly copies its value still compiles. The
  // learner then gets a test report with steps, and not a compiler error.
  Value(const Value& /*other*/) {}
  Value& operator=(const Value&) = delete;
  virtual ~Value() = default;
  // `life` is empty while the test measures memory. A Reentrant adds to the log of constructions
  // and destructions, and that log would count as memory use.
  std::optional<Reentrant> life;
  std::optional<patina::Box<Value>> next;
};
struct FirstBase {
  virtual ~FirstBase() = default;
};
struct Derived : FirstBase, Value {};  // the Value base is at a nonzero offset in the object
struct Unwinding {};

struct BoxModel {
  using Box = patina::Box<Value>;
  enum class State { live, moved_from, assigned_from, given_up };
  struct Slot {
    std::optional<Box> box;
    const Value* address = nullptr;
    State state = State::live;
    bool was_gone = false;
    // The line that the assertion must name if the Box is used without a value, or kAssertion if
    // any line is accepted.
    std::string blamed{};
  };

  const bool is_logged;
  Callbacks callbacks;
  const Slot* assigned = nullptr;
  bool has_used_gone_box = false;
  bool has_checked_line = false;
  Slot slots[3];

  explicit BoxModel(bool logs = true) : is_logged(logs) {
    callbacks.on_drop = [this] { look_at_assigned_box(); };
    for (Slot& slot : slots) rebuild(slot, make());
  }

  Kinds kinds(const Slot& slot) const {
    const bool is_live = slot.state == State::live;
    return {{"live", is_live},
            {"owns a derived value", is_live && dynamic_cast<const Derived*>(slot.address)},
            {"live again", is_live && slot.was_gone},
            {"moved from", slot.state == State::moved_from},
            {"source of an assignment", slot.state == State::assigned_from},
            {"has given its value up", slot.state == State::given_up}};
  }

  Box logged(Box box) {
    if (is_logged) box->life.emplace("value", 0, callbacks);
    return box;
  }
  Box make() { return logged(Box::make()); }
  static void rebuild(Slot& slot, Box box) {
    slot.address = &*box;
    slot.state = State::live;
    slot.was_gone = false;
    slot.box.emplace(std::move(box));
  }
  void assign(Slot& target, Box&& source) {
    target.address = &*source;
    target.was_gone |= std::exchange(target.state, State::live) != State::live;
    assigned = &target;
    *target.box = std::move(source);
    assigned = nullptr;
  }
  // The contract: "the value owned so far is destroyed once the new one is in place."
  void look_at_assigned_box() const {
    if (assigned == nullptr) return;
    check(&**assigned->box == assigned->address, "own.assign-then-destroy",
          "the old value's destructor finds the new value in the Box");
  }
  void hand_over(Slot& source, State state, Box&& taken, Slot& target) {
    check(&*taken == source.address, "own.move-hands-over", "the value keeps its address");
    source.state = state;
    assign(target, std::move(taken));
  }

  void assign_new(Slot& slot, Slot&) { assign(slot, make()); }
  void assign_derived(Slot& slot, Slot&) { assign(slot, logged(patina::Box<Derived>::make())); }
  void assign_own_part(Slot& slot, Slot&) {
    Value& value = **slot.box;
    assign(slot, std::move(value.next.emplace(make())));
  }
  // The contract: "Assigning a Box to itself changes nothing, and is allowed even for a moved-from
  // Box".
  void assign_to_itself(Slot& slot, Slot&) {
    Box& itself = *slot.box;
    *slot.box = std::move(itself);
    if (!is_logged || slot.state == State::live || slot.blamed == kAssertion) return;
    if (std::exchange(has_checked_line, true)) return;
    step_about("own.no-use-after-move", "use it: it still blames the line that took its value");
    REQUIRE(blame_of([&] { itself.operator->(); }) == slot.blamed);
  }
  void assign_to_other(Slot& slot, Slot& other) {
    if (slot.state != State::live) {
      *other.box = std::move(*slot.box);
      return;
    }
    slot.blamed = kAssertion;
    hand_over(slot, State::assigned_from, std::move(*slot.box), other);
  }
  void move(Slot& slot, Slot& other) {
    slot.blamed = this_line(1);
    Box taken(std::move(*slot.box));
    hand_over(slot, State::moved_from, std::move(taken), other);
  }
  void through_raw(Slot& slot, Slot& other) {
    slot.blamed = this_line(1);
    Value* const raw = std::move(*slot.box).into_raw();
    hand_over(slot, State::given_up, Box::from_raw(raw), other);
  }
  void through_leak(Slot& slot, Slot& other) {
    slot.blamed = this_line(1);
    Value& leaked = std::move(*slot.box).leak();
    hand_over(slot, State::given_up, Box::from_raw(&leaked), other);
  }
  void through_unique(Slot& slot, Slot& other) {
    slot.blamed = this_line(1);
    auto unique = std::move(*slot.box).into_unique();
    hand_over(slot, State::given_up, Box::from_unique(std::move(unique)), other);
  }
  void use_star(Slot& slot, Slot&) {
    const bool is_own = &*std::as_const(*slot.box) == slot.address;
    check(is_own, "own.box-value", "* reaches the value of the Box");
  }
  void use_arrow(Slot& slot, Slot&) {
    check(slot.box->operator->() == slot.address, "own.box-value", "-> reaches the same value");
  }
  void destroy(Slot& slot, Slot&) { rebuild(slot, make()); }
  void unwind(Slot& slot, Slot&) {
    struct Scope {
      std::optional<Box>& box;
      ~Scope() { box.reset(); }
    };
    try {
      const Scope scope{slot.box};
      throw Unwinding();
    } catch (const Unwinding&) {
      rebuild(slot, make());
    }
  }

  void use_gone_box(std::size_t index, std::size_t other);
  void call(Dice& dice);
  void compare() const {
    int boxes_live = 0;
    for (const Slot& slot : slots) {
      if (slot.state != State::live) continue;
      ++boxes_live;
      check(&**slot.box == slot.address, "own.move-hands-over", "the value keeps its address");
    }
    REQUIRE(lives().alive == boxes_live);
  }
};

struct Operation {
  const char* name;
  void (BoxModel::*action)(BoxModel::Slot& slot, BoxModel::Slot& other);
  bool needs_value;
};
constexpr Operation kOperations[] = {
    {"assign a new value", &BoxModel::assign_new, false},
    {"assign it to itself", &BoxModel::assign_to_itself, false},
    {"assign it to Box #", &BoxModel::assign_to_other, true},
    {"assign a Box that its own value holds", &BoxModel::assign_own_part, true},
    {"move it to a new Box, and assign that to Box #", &BoxModel::move, true},
    {"into_raw, and assign from_raw to Box #", &BoxModel::through_raw, true},
    {"leak, and assign from_raw to Box #", &BoxModel::through_leak, true},
    {"into_unique, and assign from_unique to Box #", &BoxModel::through_unique, true},
    {"use the const *", &BoxModel::use_star, true},
    {"use ->", &BoxModel::use_arrow, true},
    {"destroy it, and make a new Box", &BoxModel::destroy, false},
    {"let an exception destroy it, and make a new Box", &BoxModel::unwind, false},
    {"assign a Box of a derived type", &BoxModel::assign_derived, false}};

// Records which operations the test performs in which states. No combination is excluded: even on a
// Box without a value, the test calls operations that need the value, and expects an assertion.
const Reach reach("1a", names_of(kOperations));

// The contract: "Functions that take the value out of a Box note the line, and a later use of that
// Box blames it." This does not apply to move assignment, because operator= cannot know its
// caller's line.
void BoxModel::use_gone_box(std::size_t index, std::size_t other) {
  Slot& slot = slots[index];
  for (const Operation& operation : kOperations) {
    if (!operation.needs_value) continue;
    reach.count(operation.name, kinds(slot));
    step_about("own.no-use-after-move", call_text("Box", index, operation.name, other));
    const std::function<void()> act = [&] { (this->*operation.action)(slot, slots[other]); };
    const std::string ending = slot.blamed == kAssertion ? ending_of(act) : blame_of(act);
    REQUIRE(ending == slot.blamed);
  }
}

void BoxModel::call(Dice& dice) {
  const Operation& operation = kOperations[dice.below(std::size(kOperations))];
  const std::size_t index = dice.below(3);
  const std::size_t other = (index + 1 + dice.below(2)) % 3;
  Slot& slot = slots[index];
  if (operation.needs_value && slot.state != State::live) {
    // Checking an assertion forks a process, so each sequence checks the assertions only once.
    if (is_logged && dice.one_in(3) && !std::exchange(has_used_gone_box, true))
      use_gone_box(index, other);
    return;
  }
  if (is_logged) {
    reach.count(operation.name, kinds(slot));
    step(call_text("Box", index, operation.name, other));
  }
  (this->*operation.action)(slot, slots[other]);
}

TEST_CASE("1a.27 After any chain of moves, a value is in its place and is freed once", "[1a.27]") {
  check_sequences<BoxModel>({&BoxModel::call}, 3000, Shrink::numbers);
  if (broken_rules() > 0) return;
  BoxModel model(false);
  Dice dice(seed());
  const RuleScope memory("own.memory-freed");
  check_no_growth("hand values over in all ways", [&](int) {
    for (int i = 0; i < 4; ++i) model.call(dice);
  });
}

// NOLINTEND(bugprone-use-after-move)
