// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1a: random chains of all the ways to hand a value over.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/sequences.hpp>

#include <patina/box.hpp>

TEST_CASE("1a.27 After any chain of moves, a value is in its place and is freed once", "[1a.27]") {
  using Token = std::shared_ptr<int>;  // its use_count() tells how many values live
  using Box = patina::Box<Token>;
  const Token token = std::make_shared<int>();
  testkit::Dice dice(testkit::seed());
  std::array boxes = {Box::make(token), Box::make(token), Box::make(token)};
  testkit::check_no_growth("hand a value from Box to Box, and drop it by an exception", [&](int) {
    Box& home = boxes[dice.below(boxes.size())];
    const Token* const address = &*home;
    try {
      Box box = std::move(home);
      for (std::size_t left = dice.size(dice.one_in(20) ? 600 : 4); left > 0; --left) {
        if (dice.one_in(16)) box = Box::from_raw(std::move(box).into_raw());
        if (dice.one_in(16)) box = Box::from_raw(&std::move(box).leak());
        if (dice.one_in(16)) box = Box::from_unique(std::move(box).into_unique());
        box = Box(std::move(box));
      }
      REQUIRE(&*box == address);
      throw std::runtime_error("leave the scope");
    } catch (const std::runtime_error&) {
      home = Box::make(token);
    }
    REQUIRE(token.use_count() - 1 == std::ssize(boxes));
  });
}
