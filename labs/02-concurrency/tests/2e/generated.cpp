// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e: random sequences of calls in one thread, and what a call costs.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/ring.hpp>
#include <patina/treiber.hpp>

using namespace testkit;

template <class Count>
struct RingAndStack {
  struct Value {
    // A declared destructor suppresses the move constructor, so a move copies `token`. Its
    // use_count() therefore includes a moved-from value until that value is destroyed.
    ~Value() = default;
    std::size_t number;
    std::shared_ptr<int> token;
  };
  std::shared_ptr<int> token = std::make_shared<int>();  // each value has a copy
  std::optional<patina::Ring<Value, Count>> ring;
  std::optional<patina::TreiberStack<Value>> stack;
  std::vector<std::size_t> stacked;
  std::size_t capacity = 0, pushed = 0, popped = 0;

  explicit RingAndStack(Dice& dice) { renew(dice); }
  void renew(Dice& dice) {
    if (ring && (pushed == 0 || !dice.one_in(4))) return;
    capacity = 1 + dice.size(sizeof(Count) == 1 ? 62 : 600);
    step(numbered("begin with a new stack, and a new ring for ", capacity));
    ring.emplace(capacity);
    stack.emplace();
    stacked.clear();
    pushed = popped = 0;
  }
  void push(Dice&) {
    step(numbered("push onto both: ", pushed));
    stack->push({stacked.emplace_back(pushed), token});
    const auto result = ring->push({pushed, token});
    REQUIRE(result.has_value() == (pushed - popped < capacity));
    if (result) ++pushed;
  }
  void pop(Dice&) {
    step("pop from both");
    const auto oldest = ring->pop();
    const auto newest = stack->pop();
    check(oldest ? oldest->number == popped++ : popped == pushed, "lockfree.fifo",
          "a ring gives its oldest value");
    const RuleScope rule("lockfree.lifo");
    REQUIRE(newest.has_value() == !stacked.empty());
    if (!newest) return;
    check(newest->number == stacked.back(), "a stack gives its newest value");
    stacked.pop_back();
  }
  void compare() const {
    const std::size_t held = pushed - popped;
    const RuleScope rule("lockfree.truthful");
    REQUIRE(ring->len() == held);
    check(ring->is_empty() == (held == 0) && ring->is_full() == (held == capacity) &&
              stack->is_empty() == stacked.empty(),
          "is_empty and is_full agree with the length");
    check(std::cmp_equal(token.use_count() - 1, held + stacked.size()), "lockfree.value-once",
          "only the values in the ring and the stack are alive");
  }
};

TEST_CASE("2e.28 With any capacity, a ring and a stack give back what was pushed", "[2e.28]") {
  using Wide = RingAndStack<std::size_t>;
  using Narrow = RingAndStack<std::uint8_t>;
  check_sequences<Wide>({&Wide::push, &Wide::pop, &Wide::renew}, 25'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  check_sequences<Narrow>({&Narrow::push, &Narrow::pop, &Narrow::renew}, 10'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  step("fill a ring for 66,000 values, empty it, and destroy a stack of 264,000");
  patina::Ring<int> ring(66'000);
  patina::TreiberStack<int> stack;
  for (int i = 0; i <= 66'000; ++i) REQUIRE(ring.push(i).has_value() == (i < 66'000));
  for (int i = 0; i < 66'000; ++i) {
    // A slow len() is for 2e.29 to find, so few rounds call it. One of them has 65,536 values.
    if (i % 232 == 0) REQUIRE(ring.len() + i == 66'000);
    REQUIRE(ring.pop() == i);
  }
  for (int i = 0; i < 264'000; ++i) stack.push(i), check(!stack.is_empty(), "a value is there");
}

TEST_CASE("2e.29 No call gets slower with more values", "[2e.29]") {
  check_work([](Meter& meter) {
    patina::Ring<int> ring(meter.size());
    meter.each("push into a ring", [&](int i) { static_cast<void>(ring.push(i)); });
    meter.each("len and is_full", [&](int) { return ring.len() + ring.is_full(); });
    meter.each("pop from a ring", [&](int) { return ring.is_empty() || ring.pop(); });
    patina::TreiberStack<int> stack;
    meter.each("push onto a stack", [&](int i) { stack.push(i); });
    meter.each("pop from a stack", [&](int) { return stack.is_empty() || stack.pop(); });
  });
}

TEST_CASE("2e.30 A stack that is never empty does not grow with its use", "[2e.30]") {
  patina::TreiberStack<int> stack;
  stack.push(0);
  const auto round = [&](int i) {
    for (int left = 8; left > 0; --left) stack.push(i);
    for (int left = 8; left > 0; --left) static_cast<void>(stack.pop());
  };
  // Allow for popped nodes that epoch-based reclamation has not freed yet.
  check_no_growth("push and pop eight values", round, 24);
  check_no_growth("destroy a stack and a ring that were in use", [](int i) {
    patina::TreiberStack<int> brief;
    for (Dice dice(i); !dice.one_in(8);) dice.one_in(2) ? brief.push(i) : void(brief.pop());
    REQUIRE(patina::Ring<int>(1 + i % 40).push(i));
  });
}
