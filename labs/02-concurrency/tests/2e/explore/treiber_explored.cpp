// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e under the explorer: the stack in every order.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>
#include <patina/treiber.hpp>

#include <memory>
#include <optional>

using namespace testkit;
using patina::TreiberStack;
using patina::rt::thread;

struct Letter {
  patina::rt::cell<int> pages{0};
};

TEST_CASE("2e.02 A thread that pops a value sees everything that was done before the push",
          "[2e.02]") {
  step("write a letter and push it, and pop in the other thread");
  explore::explore([] {
    Letter letter;
    TreiberStack<Letter*> stack;
    thread writer([&] {
      letter.pages.set(3);
      stack.push(&letter);
    });
    if (const auto found = stack.pop())
      testkit::check((*found)->pages.get() == 3, "a letter that is found is written");
    writer.join();
  });
}

TEST_CASE("2e.21 If two threads push and pop, no value is lost and none comes twice", "[2e.21]") {
  step("push a value and pop one in each of two threads, and pop the rest");
  explore::Options options;
  options.executions_max = 10'000;
  explore::explore(options, [] {
    TreiberStack<std::unique_ptr<int>> stack;
    int times[3] = {};
    const auto count = [&](const std::optional<std::unique_ptr<int>>& value) {
      testkit::check(value.has_value(), "for each push there is a pop");
      ++times[**value];
    };
    std::optional<std::unique_ptr<int>> second;
    thread other([&] {
      stack.push(std::make_unique<int>(1));
      second = stack.pop();
    });
    stack.push(std::make_unique<int>(2));
    count(stack.pop());
    other.join();
    count(second);
    testkit::check(times[1] == 1 && times[2] == 1, "each value is popped once");
    testkit::check(stack.is_empty(), "and then there are none");
  });
}

TEST_CASE("2e.22 A node is freed once, and only after the last thread has read it", "[2e.22]") {
  step("pop twice in one thread and once in the other, of a stack of three");
  explore::Options options;
  options.executions_max = 10'000;
  explore::explore(options, [] {
    TreiberStack<int> stack;
    for (int i = 1; i <= 3; ++i) stack.push(i);
    thread other([&] { testkit::check(stack.pop().has_value(), "there is one for each pop"); });
    for (int i = 0; i < 2; ++i)
      testkit::check(stack.pop().has_value(), "there is one for each pop");
    other.join();
    testkit::check(!stack.pop().has_value(), "and no more");
  });
}
