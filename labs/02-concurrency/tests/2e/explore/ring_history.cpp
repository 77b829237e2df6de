// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e under the explorer: the ring is compared with a queue that one thread uses.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/history.hpp>

#include <patina/ring.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string_view>

using namespace testkit;
using patina::Ring;
using patina::rt::thread;

// What a ring is to be, if one call comes after the other.
struct Queue {
  std::size_t capacity = 2;
  std::deque<std::int64_t> items{};

  std::int64_t operator()(std::string_view name, std::int64_t argument) {
    if (name == "len") return static_cast<std::int64_t>(items.size());
    if (name == "is_empty") return items.empty() ? 1 : 0;
    if (name == "is_full") return items.size() == capacity ? 1 : 0;
    if (name == "push") {
      if (items.size() == capacity) return 0;
      items.push_back(argument);
      return 1;
    }
    if (items.empty()) return no_answer;
    const std::int64_t first = items.front();
    items.pop_front();
    return first;
  }
  bool operator==(const Queue&) const = default;
};

// A ring for two whose calls and answers are written down.
struct Recorded {
  Ring<std::int64_t> ring{2};
  History<Queue> history;

  void push(std::int64_t value) {
    history.call("push", value, [&] { return ring.push(value).has_value(); });
  }
  void pop() {
    history.call("pop", [&] { return ring.pop().value_or(no_answer); });
  }
  void len() {
    history.call("len", [&] { return ring.len(); });
  }
};

static const Reach reach("2e Ring", {"push", "pop", "len", "is_empty", "is_full"});

// A ring with positions of 8 bits. A value is the number of a letter.
struct SharedRing {
  explicit SharedRing(std::size_t capacity) : ring(capacity), history(Queue{capacity}) {}

  Ring<std::int64_t, std::uint8_t> ring;
  History<Queue> history;
  std::array<patina::rt::cell<bool>, 24> is_written;
  std::int64_t letters = 0;
  std::size_t passed = 0;  // values that went through before the threads began
  std::int64_t length = 0;
  int pushes = 0;  // in progress
  int pops = 0;

  Kinds kinds() const {
    const auto capacity = static_cast<std::int64_t>(ring.capacity());
    return {{"one place", capacity == 1},
            {"a capacity that is no power of two", capacity == 3},
            {"empty", length <= 0},
            {"has a value and room", length > 0 && length < capacity},
            {"full", length >= capacity},
            {"past the first lap", passed >= ring.capacity()},
            {"the positions wrap around", passed > 250},
            {"a push is in progress", pushes > 0},
            {"a pop is in progress", pops > 0}};
  }

  void pass_values(std::size_t count) {
    for (; passed < count; ++passed)
      check(ring.push(-1) && ring.pop() == -1, "lockfree.wraps", "a value goes through the ring");
  }

  // "Everything that a producer did before its push happens before everything that the consumer
  // does after its pop of this value."
  void push() {
    const std::int64_t letter = letters++;
    ++pushes;
    is_written.at(letter).set(true);
    const std::int64_t added = history.call("push", letter, [&] {
      const auto result = ring.push(letter);
      check(result || result.error() == letter, "lockfree.bounded", "a refused value comes back");
      return result.has_value();
    });
    length += added;
    --pushes;
  }

  void pop() {
    ++pops;
    const std::int64_t letter = history.call("pop", [&] { return ring.pop().value_or(no_answer); });
    --pops;
    if (letter == no_answer) return;
    --length;
    check(letter >= 0 && letter < letters && is_written[letter].get(), "lockfree.publish",
          "a popped value was pushed");
  }

  void call(std::string_view name) {
    begin_operation(reach, name, *this);
    if (name == "push") push();
    if (name == "pop") pop();
    if (name == "len") history.call(name, [&] { return ring.len(); });
    if (name == "is_empty") history.call(name, [&] { return ring.is_empty(); });
    if (name == "is_full") history.call(name, [&] { return ring.is_full(); });
  }
};

struct RingUser {
  SharedRing& ring;
  Dice dice;
  std::size_t length;

  void run() {
    static constexpr std::string_view calls[] = {"push", "push", "push",     "pop",    "pop",
                                                 "pop",  "len",  "is_empty", "is_full"};
    for (std::size_t i = 0; i < length; ++i) ring.call(calls[dice.next() % std::size(calls)]);
  }
};

// Full, empty and len() "were true at one moment between the call and its return, in one order of
// all calls on which all threads agree".
template <bool wraps>
static void use_ring(Dice dice, std::size_t length) {
  SharedRing ring(1 + dice.below(wraps ? 2 : 3));
  const std::size_t passed = wraps ? 254 + dice.below(2) : dice.below(5);
  const std::size_t held = dice.below(ring.ring.capacity() + 1);
  step(numbered("make a ring for ", ring.ring.capacity()) + numbered("; pass ", passed) +
       numbered(" values through it, and leave in it: ", held));
  ring.pass_values(passed);
  for (std::size_t i = 0; i < held; ++i) ring.push();
  std::vector<RingUser> users;
  for (int left = dice.one_in(2) ? 3 : 2; left > 0; --left)
    users.push_back({ring, Dice(dice.next()), wraps ? 4 : length});
  run_together(users);
  ring.call("len");
  ring.call("pop");
  ring.history.check();
}

TEST_CASE("2e.19 One order of the calls explains all answers, whatever three threads push and pop",
          "[2e.19]") {
  explore::Options options;
  options.executions_max = 4000;
  step("push twice, push and pop, and pop twice, at the same time");
  const explore::Result found = explore::explore(options, [] {
    Recorded ring;
    thread second([&] { ring.push(3), ring.pop(); });
    thread third([&] { ring.pop(), ring.pop(); });
    ring.push(1), ring.push(2);
    second.join();
    third.join();
    ring.len();
    ring.history.check();
  });
  if (found.has_failed()) return;
  step("push, pop and ask at random, in several threads");
  if (!explore_programs({.count = 300, .length_max = 4}, use_ring<false>)) return;
  explore_programs({.count = 10, .length_max = 4}, use_ring<true>);
}

TEST_CASE("2e.20 A ring says full or empty only if that was true at some moment during the call",
          "[2e.20]") {
  explore::Options options;
  options.executions_max = 10'000;
  step("pop in one thread, then push in another that has heard nothing of it");
  explore::explore(options, [] {
    Recorded ring;
    ring.push(1), ring.push(2);
    thread second([&] { ring.pop(); });
    ring.push(3);
    second.join();
    ring.history.check();
  });
  step("push in one thread, then pop and count in another");
  explore::explore(options, [] {
    Recorded ring;
    thread second([&] { ring.push(1); });
    ring.pop(), ring.len();
    second.join();
    ring.history.check();
  });
}
