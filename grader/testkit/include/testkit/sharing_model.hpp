// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks a shared pointer, such as Arc (task 2a), in one thread, with std::shared_ptr as the model.
// Interface: SharingModel<Rc, Weak>::check_all. Thread rule: the test has no other thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

// The ids of the rules in the task's lab.
struct SharingRules {
  const char* upgrade;
  const char* make_mut;
  const char* sole_owner;
  const char* memory;
  const char* cost;
};

template <template <class, class> class Shared, template <class, class> class Watching>
struct SharingModel {
  using Dice = testkit::Dice;
  using Token = std::shared_ptr<int>;  // use_count() tells how many copies of a token exist
  struct alignas(256) Value {
    explicit Value(Token given) : token(std::move(given)) {}
    // Copies the token, because a moved-from value is still alive and must still be counted.
    Value(Value&& other) noexcept : copies(other.copies) { token = other.token; }
    Value(const Value& other) : token(other.token), copies(other.copies + 1) {}
    Value& operator=(const Value&) = default;
    Token token;
    int copies = 0;
  };
  using Strong = Shared<Value, std::size_t>;
  struct Known {
    const Value* address;
    Token alive, weaks = std::make_shared<int>();
  };
  struct Owner {
    Strong real;
    std::shared_ptr<Known> known;
  };
  struct Watcher {
    Watching<Value, std::size_t> real;
    std::weak_ptr<Known> known;
    Token counted;
  };
  Token values = std::make_shared<int>(), values_expected = std::make_shared<int>();
  // Most operations work on the last owner in this list.
  std::vector<Owner> owners = {first_owner(Strong::make(values))};
  std::vector<Watcher> weaks = {Watcher{}};
  bool has_steps = true;
  static inline SharingRules rules{};

  Owner first_owner(const Strong& real) {
    return {real, std::make_shared<Known>(Known{&*real, values_expected})};
  }
  void step(const char* text) const {
    if (has_steps) testkit::step(text);
  }
  void add(Dice& dice) {
    const bool is_weak = dice.one_in(2);
    step(is_weak ? "downgrade the last owner" : "copy the last owner");
    const Owner& last = owners.back();
    if (!is_weak) return owners.push_back(last);
    weaks.push_back({last.real.downgrade(), last.known, last.known->weaks});
  }
  void upgrade(Dice& dice) {
    step("upgrade a copy of some weak pointer");
    const Watcher weak = weaks[dice.below(weaks.size())];
    const auto found = weak.real.upgrade();
    const testkit::RuleScope rule(rules.upgrade);
    REQUIRE(found.has_value() == !weak.known.expired());
    if (found) owners.push_back({*found, weak.known.lock()});
  }
  void assign(Dice& dice) {
    const auto among = [&](auto& all) {
      auto& some = all[dice.below(all.size())];
      if (dice.one_in(4) && &some != &all.back()) std::swap(some, all.back());
      some = all[dice.below(all.size())];
      if (all.size() == 1 || dice.one_in(3)) return;
      some = std::move(all.back());
      all.pop_back();
    };
    const bool is_weak = dice.one_in(2);
    step(is_weak ? "assign among the weak pointers" : "assign among the owners");
    is_weak ? among(weaks) : among(owners);
  }
  void take_alone(Dice& dice) {
    Owner& last = owners.back();
    const bool is_shared = last.known.use_count() > 1;
    const int copies = last.real->copies;
    if (dice.one_in(2)) {
      step("make_mut of the last owner");
      const testkit::RuleScope rule(rules.make_mut);
      REQUIRE(last.real.make_mut().copies == copies + (is_shared ? 1 : 0));
      if (is_shared || last.known->weaks.use_count() > 1) last = first_owner(last.real);
      return;
    }
    step("try_unwrap of the last owner; if it succeeds, assign a new value");
    const auto value = std::move(last.real).try_unwrap();
    const testkit::RuleScope rule(rules.sole_owner);
    REQUIRE(value.has_value() == !is_shared);
    if (value) REQUIRE(value->copies == copies);
    if (value) last = first_owner(Strong::make(values));
  }
  void compare() {
    auto& [real, known] = owners.back();
    REQUIRE(&*real == known->address);
    REQUIRE(reinterpret_cast<std::uintptr_t>(&*real) % alignof(Value) == 0);
    REQUIRE(static_cast<long>(strong_count(real)) == known.use_count());
    REQUIRE(static_cast<long>(weak_count(real)) == known->weaks.use_count() - 1);
    REQUIRE(values.use_count() == values_expected.use_count());
    const testkit::RuleScope rule(rules.sole_owner);
    REQUIRE((real.get_mut() != nullptr) == (strong_count(real) + weak_count(real) == 1));
  }

  static void hold_many(testkit::Meter& meter) {
    auto first = Strong::make(nullptr);
    const auto hold = [&](const char* operation, auto one_more) {
      std::deque<decltype(one_more())> held;
      const auto recount = [&] {
        REQUIRE(strong_count(first) + weak_count(first) == held.size() + 1);
        if (first.get_mut() != nullptr) REQUIRE(held.empty());
      };
      meter.each(operation, [&](int) { held.push_back(one_more()), recount(); });
      meter.each("drop the oldest", [&](int) { held.pop_front(), recount(); });
    };
    hold("clone and upgrade", [&] { return first.clone().downgrade().upgrade(); });
    hold("downgrade", [&] { return first.downgrade(); });
  }
  static void check_all(const SharingRules& of_lab) {
    rules = of_lab;
    using M = SharingModel;
    const std::vector operations = {&M::add, &M::upgrade, &M::assign, &M::take_alone};
    testkit::check_sequences<M>(operations);
    {
      const testkit::RuleScope memory(rules.memory);
      testkit::check_no_growth("six operations on a new value", [&](int round) {
        M model{.has_steps = false};
        Dice dice(round);
        for (int i = 0; i < 6; ++i) (model.*operations[dice.below(operations.size())])(dice);
      });
      const testkit::RuleScope cost(rules.cost);
      testkit::check_work(hold_many);
    }
    testkit::step("hold 66,000 owners, and then as many weak pointers");
    if (testkit::Meter large(66'000); testkit::broken_rules() == 0) hold_many(large);
  }
};
