// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e under the explorer: random calls of several threads on a stack, compared with a vector.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/history.hpp>

#include <patina/rt/cell.hpp>
#include <patina/treiber.hpp>

#include <array>

using namespace testkit;

// The sequential specification: how a stack behaves if its calls do not overlap.
struct Pile {
  std::vector<std::int64_t> items{};

  std::int64_t operator()(std::string_view name, std::int64_t argument) {
    if (name == "push") {
      items.push_back(argument);
      return 0;
    }
    if (items.empty()) return no_answer;
    const std::int64_t last = items.back();
    items.pop_back();
    return last;
  }
  bool operator==(const Pile&) const = default;
};

static const Reach reach("2e TreiberStack", {"push", "pop", "is_empty"});

// A stack whose calls are recorded in a history. Each value is an index into `is_unread`, which the
// pushing thread writes and the popping thread reads. That checks the memory ordering.
struct RecordedStack {
  patina::TreiberStack<std::int64_t> stack;
  History<Pile> history;
  std::array<patina::rt::cell<bool>, 24> is_unread;
  bool is_sequential = true;
  int pushed = 0;  // includes the pushes in progress
  int popped = 0;
  int pushes = 0;  // the number of pushes in progress
  int pops = 0;
  int changes_begun = 0;

  Kinds kinds() const {
    const int length = pushed - pushes - popped;
    return {{"empty", length <= 0},
            {"one value", length == 1},
            {"several values", length > 1},
            {"a node was popped", popped > 0},
            {"a push is in progress", pushes > 0},
            {"a pop is in progress", pops > 0}};
  }

  // The contract: "Everything that a thread did before a push happens before everything that
  // another thread does after its pop of this value."
  void push() {
    const int letter = pushed++;
    ++changes_begun;
    ++pushes;
    is_unread.at(letter).set(true);
    history.call("push", letter, [&] {
      stack.push(letter);
      return 0;
    });
    --pushes;
  }

  // The contract: "Every value that was pushed is popped once."
  bool pop() {
    ++changes_begun;
    ++pops;
    const std::int64_t letter =
        history.call("pop", [&] { return stack.pop().value_or(no_answer); });
    --pops;
    if (letter == no_answer) return false;
    ++popped;
    check(letter >= 0 && letter < pushed && std::exchange(is_unread[letter].write(), false),
          "lockfree.once", "a popped value was pushed, and comes once");
    return true;
  }

  // The contract does not say what is_empty answers during a push or a pop.
  void ask_if_empty() const {
    const int changes_ended = changes_begun - pushes - pops;
    const bool is_empty = stack.is_empty();
    if (is_sequential && changes_begun == changes_ended)
      check(is_empty == (pushed == popped), "lockfree.truthful", "is_empty follows the values");
  }
};

struct StackUser {
  RecordedStack& stack;
  Dice dice;
  std::size_t length;

  void run() {
    const std::size_t pushes_of_4 = dice.below(5);
    for (std::size_t i = 0; i < length; ++i) {
      const bool asks = dice.one_in(6);
      const bool pushes = dice.next() % 4 < pushes_of_4;
      begin_operation(reach, asks ? "is_empty" : pushes ? "push" : "pop", stack);
      if (asks) stack.ask_if_empty();
      if (!asks && pushes) stack.push();
      if (!asks && !pushes) stack.pop();
    }
  }
};

// The contract: "There is one order of all calls in which each pop takes the value that was pushed
// last, or finds nothing." With weak memory, this order need not match real time, so the history is
// checked only with sequentially consistent memory.
template <bool is_sequential>
static void use_stack(Dice dice, std::size_t length) {
  RecordedStack stack;
  stack.is_sequential = is_sequential;
  const std::size_t held = dice.below(5);
  step(numbered("begin with values on the stack: ", held));
  for (std::size_t i = 0; i < held; ++i) stack.push();
  std::vector<StackUser> users;
  for (int left = dice.one_in(2) ? 3 : 2; left > 0; --left)
    users.push_back({stack, Dice(dice.next()), length});
  run_together(users);
  stack.ask_if_empty();
  if (dice.one_in(2)) {
    step("pop the rest");
    while (stack.popped < stack.pushed && stack.pop()) {
    }
    check(stack.popped == stack.pushed, "lockfree.once", "no value is lost");
  }
  if (is_sequential) stack.history.check();
}

static void pop_while_the_top_changes() {
  RecordedStack stack;
  stack.push();
  patina::rt::thread other([&] {
    stack.pop();
    stack.pop();
  });
  stack.pop();
  stack.push();
  stack.push();
  other.join();
  stack.pop();
  stack.pop();
  stack.history.check();
}

TEST_CASE("2e.23 One order of the calls explains all answers, whatever threads push and pop",
          "[2e.23]") {
  constexpr auto sequential = explore::Memory::sequential;
  step("pop, push and push in one thread, pop twice in the other");
  const explore::Options options{.memory = sequential, .executions_max = 5000};
  if (explore::explore(options, pop_while_the_top_changes).has_failed()) return;
  step("push, pop and ask at random, in several threads");
  if (!explore_programs({.count = 250, .length_max = 4, .memory = sequential}, use_stack<true>))
    return;
  explore_programs({.count = 80, .length_max = 4}, use_stack<false>);
}
