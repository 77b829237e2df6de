// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1h: random sequences of new_cyclic and project, against a model that counts owners and Weaks.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/rc_cyclic.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace {

using namespace testkit;

template <class T>
using SmallRc = patina::Rc<T, std::uint8_t>;
struct Truck;
using TruckWeak = patina::Weak<Truck, std::uint8_t>;
struct Refused {};

struct Wheel {
  int size = 0;
  int pressure = 0;
};
struct Truck {
  Wheel front, back;
  static inline int alive = 0;
  TruckWeak itself;
  std::unique_ptr<Wheel> spare = std::make_unique<Wheel>();  // a part outside the truck's bytes

  Truck(const TruckWeak& weak, bool throws) : itself(weak) {
    if (throws) throw Refused();
    ++alive;
  }
  Truck(Truck&&) = delete;
  ~Truck() {
    check(!itself.upgrade(), "own.dead-stays-dead", "a value's destructor can't upgrade its Weak");
    --alive;
  }
};

// What the model knows about an owner or a Weak.
struct Holding {
  int truck = 0;  // the truck's number, or 0 for none
  bool has_own_weak = false;
  const void* address = nullptr;
};
template <class T>
struct Owning : Holding {
  std::optional<SmallRc<T>> rc;

  void hold(SmallRc<T> owner, Holding whole, const T& part) {
    rc.emplace(std::move(owner));
    static_cast<Holding&>(*this) = {whole.truck, whole.has_own_weak, &part};
  }
  void drop() {
    rc.reset();
    truck = 0;
  }
};

// The contract: `part_of` "is called once". Counting the calls also shows if a copy was called.
template <class Part>
struct PartFinder {
  const Part* part;  // if null, the call throws
  int calls = 0;
  const void* argument = nullptr;

  const Part& operator()(const auto& whole) {
    ++calls;
    argument = &whole;
    if (part == nullptr) throw Refused();
    return *part;
  }
};

const Reach part_reach("1h owners", {"project to a member", "project by a function",
                                     "project by a function that throws", "drop"});
const Reach cyclic_reach("1h new_cyclic", {"make returns", "make throws"});

struct PartModel {
  Owning<Truck> trucks[2];
  Owning<Wheel> wheel;
  Owning<const Wheel> const_wheel;
  Owning<const int> number;
  TruckWeak weaks[2];
  Holding watched[2];
  int trucks_begun = 0;
  bool is_making = false;
  bool is_logged = true;

  std::array<const Holding*, 5> owners() const {
    return {&trucks[0], &trucks[1], &wheel, &const_wheel, &number};
  }
  std::size_t owners_of(int truck) const {
    std::size_t count = 0;
    for (const Holding* owner : owners()) count += truck != 0 && owner->truck == truck ? 1 : 0;
    return count;
  }
  std::size_t weaks_of(const Holding& owner) const {
    std::size_t count = owner.has_own_weak ? 1 : 0;
    for (const Holding& weak : watched) count += weak.truck == owner.truck ? 1 : 0;
    return count;
  }
  void tell(const char* subject, const char* text, std::size_t index = 0) const {
    if (is_logged) step(call_text(subject, index, text, index));
  }
  void begin(const char* operation, const Holding& owner, const std::string& text) const {
    if (!is_logged) return;
    part_reach.count(operation,
                     Kinds{{"the only owner", owners_of(owner.truck) == 1},
                           {"one of several owners", owners_of(owner.truck) > 1},
                           {"with Weaks", weaks_of(owner) > 0},
                           {"without Weaks", weaks_of(owner) == 0},
                           {"owner of a part", &owner == &wheel || &owner == &const_wheel}});
    step(text);
  }

  // The contract: `make` "may keep copies of the Weak, and the value may hold one. If `make`
  // throws, nothing leaks, and these copies never upgrade."
  void make_truck(Dice& dice) {
    const std::size_t index = dice.below(2);
    const bool throws = dice.one_in(4);
    const bool is_nested = std::exchange(is_making, true);
    Holding made{++trucks_begun, !dice.one_in(2)};
    tell("truck", "call new_cyclic", index);
    const auto make = [&](const TruckWeak& weak) {
      for (std::size_t i = 0; i < 2; ++i) {
        if (!dice.one_in(3)) continue;
        tell("Weak", "make keeps a copy of its Weak here", i);
        weaks[i] = weak;
        watched[i] = made;
      }
      if (!is_nested && dice.one_in(3)) make_truck(dice);
      compare();
      check(!weak.upgrade(), "own.known-when-complete", "the Weak does not upgrade inside make");
      if (is_logged)
        cyclic_reach.count(throws ? "make throws" : "make returns",
                           Kinds{{"no Weak is kept", weaks_of(made) == 0},
                                 {"the value holds a Weak", made.has_own_weak},
                                 {"several Weaks are kept", weaks_of(made) > 1},
                                 {"inside another make", is_nested}});
      tell("truck",
           throws              ? "make throws"
           : made.has_own_weak ? "make returns, and the truck holds its Weak"
                               : "make returns",
           index);
      return Truck(made.has_own_weak ? weak : TruckWeak(), throws);
    };
    try {
      SmallRc<Truck> rc = patina::new_cyclic<Truck, std::uint8_t>(make);
      check(!throws, "an exception of make reaches the caller");
      const Truck& truck = *rc;
      trucks[index].hold(std::move(rc), made, truck);
    } catch (const Refused&) {
      // compare() checks that the failed call has left no truck and no owner behind.
    }
    is_making = is_nested;
  }

  // The contract: "One more owner of the value of `whole`. [...] If you no longer need `whole`,
  // move it in."
  template <class Whole>
  SmallRc<Whole> argument(const char* operation, Owning<Whole>& source, const std::string& text,
                          Dice& dice) {
    const bool is_moved = dice.one_in(2);
    begin(operation, source, "project " + text + (is_moved ? ", and move the owner in" : ""));
    SmallRc<Whole> rc = *source.rc;
    if (is_moved) source.drop();
    return rc;
  }
  template <class Whole, class Part, class Member>
  void by_member(Owning<Whole>& source, Owning<Part>& target, Member member,
                 const std::string& text, Dice& dice) {
    if (!source.rc) return;
    const Holding whole = source;
    const Part& part = (**source.rc).*member;
    target.hold(patina::project(argument("project to a member", source, text, dice), member), whole,
                part);
  }
  template <class Whole, class Part>
  void by_function(Owning<Whole>& source, Owning<const Part>& target, const Part& part,
                   const std::string& text, Dice& dice) {
    const Holding whole = source;
    const bool throws = dice.one_in(3);
    PartFinder<Part> finder{throws ? nullptr : &part};
    try {
      auto rc =
          argument(throws ? "project by a function that throws" : "project by a function", source,
                   text + (throws ? " by a function that throws" : " by a function"), dice);
      target.hold(patina::project(std::move(rc), finder), whole, part);
    } catch (const Refused&) {
      // compare() checks that the failed call has not leaked an owner.
    }
    check(finder.calls == 1 && finder.argument == whole.address, "own.called-once",
          "project calls the function itself, once, with the value itself");
  }
  void project_truck(Dice& dice) {
    const std::size_t index = dice.below(2);
    const std::size_t choice = dice.below(4);
    Owning<Truck>& truck = trucks[index];
    const std::string name = numbered("truck ", index);
    if (!truck.rc) return;
    if (choice == 0) by_member(truck, wheel, &Truck::front, name + " to &Truck::front", dice);
    if (choice == 1) by_member(truck, wheel, &Truck::back, name + " to &Truck::back", dice);
    if (choice == 2)
      by_function(truck, const_wheel, (*truck.rc)->front, name + " to its front wheel", dice);
    if (choice == 3)
      by_function(truck, const_wheel, *(*truck.rc)->spare, name + " to its spare wheel on the heap",
                  dice);
  }
  void project_wheel(Dice& dice) {
    const std::size_t choice = dice.below(3);
    if (choice == 0)
      by_member(const_wheel, number, &Wheel::size, "the const wheel to &Wheel::size", dice);
    if (choice == 1)
      by_member(const_wheel, number, &Wheel::pressure, "the const wheel to &Wheel::pressure", dice);
    if (choice == 2 && wheel.rc)
      by_function(wheel, number, (*wheel.rc)->pressure, "the wheel to its pressure", dice);
  }
  template <class T>
  void drop(Owning<T>& owner, const char* name) {
    if (!owner.rc) return;
    begin("drop", owner, std::string("drop the owner of ") + name);
    owner.drop();
  }
  void drop_one(Dice& dice) {
    const std::size_t choice = dice.below(7);
    if (choice < 2) drop(trucks[choice], choice == 0 ? "truck 0" : "truck 1");
    if (choice == 2) drop(wheel, "the wheel");
    if (choice == 3) drop(const_wheel, "the const wheel");
    if (choice == 4) drop(number, "the wheel's member");
    if (choice < 5) return;
    tell("Weak", "drop it", choice - 5);
    weaks[choice - 5] = TruckWeak();
    watched[choice - 5] = {};
  }

  void compare_counts(const Holding& owner, const void* part, std::size_t strong,
                      std::size_t weak) const {
    check(part == owner.address, "an owner reaches the part itself, and no copy");
    REQUIRE(strong == owners_of(owner.truck));
    const RuleScope rule("own.weak-count");
    REQUIRE(weak == weaks_of(owner));
  }
  template <class T>
  void compare(const Owning<T>& owner) const {
    if (owner.rc)
      compare_counts(owner, &**owner.rc, strong_count(*owner.rc), weak_count(*owner.rc));
  }
  // The contract: "The whole value, with all its parts, lives as long as the whole or a part has
  // an owner."
  void compare() {
    int trucks_with_an_owner = 0;
    const auto all = owners();
    for (const Holding* owner : all)
      if (owner->truck != 0 && owner == *std::ranges::find(all, owner->truck, &Holding::truck))
        ++trucks_with_an_owner;
    REQUIRE(Truck::alive == trucks_with_an_owner);
    for (const auto& truck : trucks) compare(truck);
    compare(wheel);
    compare(const_wheel);
    compare(number);
    for (std::size_t i = 0; i < 2; ++i)
      check(weaks[i].upgrade().has_value() == (owners_of(watched[i].truck) > 0),
            "own.known-when-complete", "a kept Weak upgrades iff its value is complete and lives");
    if (wheel.rc)
      check((wheel.rc->get_mut() != nullptr) == (owners_of(wheel.truck) + weaks_of(wheel) == 1),
            "own.sole-owner-writes", "get_mut gives a member iff its whole has no other holder");
  }
};

}  // namespace

TEST_CASE("1h.23 In any sequence, a value lives while it or one of its parts has an owner",
          "[1h.23]") {
  using M = PartModel;
  check_sequences<M>({&M::make_truck, &M::project_truck, &M::project_wheel, &M::drop_one}, 5000,
                     Shrink::numbers);
  if (broken_rules() > 0) return;
  PartModel model;
  model.is_logged = false;
  Dice dice(seed());
  const RuleScope memory("own.memory-freed");
  check_no_growth("call new_cyclic, whose function may throw, and project", [&](int) {
    model.make_truck(dice);
    model.project_truck(dice);
  });
}
