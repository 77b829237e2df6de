// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1a: random chains of all the ways to hand a value over.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/box.hpp>

#include <memory>
#include <stdexcept>

using namespace testkit;

struct BoxModel {
  using Token = std::shared_ptr<int>;  // its use_count() tells how many values live
  using Box = patina::Box<Token>;
  Token token = std::make_shared<int>();
  Box box = Box::make(token);
  const Token* address = &*box;
  bool has_steps = true;

  void tell(const char* text) const {
    if (has_steps) step(text);
  }
  void move_twice(Dice&) {
    tell("move the value to a new Box, and assign it back");
    box = Box(std::move(box));
  }
  void through_raw(Dice&) {
    tell("into_raw, and from_raw");
    box = Box::from_raw(std::move(box).into_raw());
  }
  void through_leak(Dice&) {
    tell("leak, and from_raw");
    box = Box::from_raw(&std::move(box).leak());
  }
  void through_unique(Dice&) {
    tell("into_unique, and from_unique");
    box = Box::from_unique(std::move(box).into_unique());
  }
  void unwind(Dice&) {
    tell("let an exception destroy the Box, and make a new one");
    try {
      const Box local = std::move(box);
      throw std::runtime_error("leave the scope");
    } catch (const std::runtime_error&) {
      box = Box::make(token);
      address = &*box;
    }
  }
  void compare() const {
    check(&*box == address, "own.move-hands-over", "the value keeps its address");
    const long values_alive = token.use_count() - 1;
    REQUIRE(values_alive == 1);
  }
};

TEST_CASE("1a.27 After any chain of moves, a value is in its place and is freed once", "[1a.27]") {
  using M = BoxModel;
  const std::vector operations = {&M::move_twice, &M::through_raw, &M::through_leak,
                                  &M::through_unique, &M::unwind};
  check_sequences<M>(operations);
  if (broken_rules() > 0) return;
  M model{.has_steps = false};
  Dice dice(seed());
  const RuleScope memory("own.memory-freed");
  check_no_growth("hand a value over in each way", [&](int) {
    for (const auto operation : operations) (model.*operation)(dice);
  });
}
