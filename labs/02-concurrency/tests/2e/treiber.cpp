// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2e: the stack in one thread.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/rule.hpp>

#include <patina/treiber.hpp>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

using namespace testkit;
using patina::Send;
using patina::Sync;
using patina::TreiberStack;

struct OnlySendValue {
  PATINA_DERIVE_SEND(OnlySendValue);
};
struct OnlySyncValue {
  PATINA_DERIVE_SYNC(OnlySyncValue);
};

TEST_CASE("2e.10 A stack gives the newest value back first, and nothing when it is empty",
          "[2e.10]") {
  TreiberStack<int> stack;
  step("push two values, pop one, push one more, and pop all");
  CHECK(stack.is_empty());
  stack.push(1);
  stack.push(2);
  CHECK_FALSE(stack.is_empty());
  CHECK(stack.pop() == 2);
  stack.push(3);
  CHECK(stack.pop() == 3);
  CHECK(stack.pop() == 1);
  CHECK_FALSE(stack.pop().has_value());
  CHECK(stack.is_empty());
  step_about("lockfree.send", "ask for Send and Sync of the stack");
  CHECK(Send<TreiberStack<std::unique_ptr<int>>>);
  CHECK(Sync<TreiberStack<std::unique_ptr<int>>>);
  CHECK_FALSE(Send<TreiberStack<std::string_view>>);
  CHECK_FALSE(Sync<TreiberStack<std::string_view>>);
  step_about("lockfree.send", "ask the same for values that are only Send, and only Sync");
  CHECK(patina::Send<TreiberStack<OnlySendValue>>);
  CHECK(patina::Sync<TreiberStack<OnlySendValue>>);
  CHECK_FALSE(patina::Send<TreiberStack<OnlySyncValue>>);
  CHECK_FALSE(patina::Sync<TreiberStack<OnlySyncValue>>);
}

TEST_CASE(
    "2e.11 A popped value belongs to the thread that popped it; the rest is destroyed with the "
    "stack",
    "[2e.11]") {
  {
    TreiberStack<MoveOnly> stack;
    step("push three values, pop two, and drop those");
    for (int i = 1; i <= 3; ++i) stack.push(MoveOnly("a", i));
    {
      const std::optional<MoveOnly> last = stack.pop();
      CHECK(last->value() == 3);
      CHECK(stack.pop()->value() == 2);
      CHECK(lives().alive == 2);
    }
    CHECK(lives().alive == 1);
    step("drop the stack");
  }
  CHECK(lives().alive == 0);
  step("drop a stack of 200000 values");
  TreiberStack<int> deep;
  for (int i = 0; i < 200'000; ++i) deep.push(i);
  step(std::string("push eight values, and pop them") + kDelicate);
  TreiberStack<Delicate> delicate;
  for (int i = 0; i < 8; ++i) delicate.push(Delicate(i));
  for (int i = 8; i-- > 0;) REQUIRE(delicate.pop().value().state() == std::to_string(i));
}

// Notes each address that it is moved to.
struct Traveller {
  std::vector<const void*>* addresses;
  explicit Traveller(std::vector<const void*>& all) : addresses(&all) {}
  Traveller(Traveller&& other) noexcept : addresses(other.addresses) { addresses->push_back(this); }
  Traveller& operator=(Traveller&&) = default;
};

// A sanitizer holds freed memory back, so this test runs without one.
TEST_CASE("2e.27 A stack frees or reuses popped nodes while it lives, and not only at its end",
          "[2e.27]") {
  std::vector<const void*> addresses;
  addresses.reserve(200'000);
  TreiberStack<Traveller> stack;
  step("push and pop one value 20,000 times, and count the addresses that it has had");
  for (int i = 0; i < 20'000; ++i) {
    stack.push(Traveller(addresses));
    static_cast<void>(stack.pop());
  }
  std::sort(addresses.begin(), addresses.end(), std::less<>());
  const auto different = std::unique(addresses.begin(), addresses.end()) - addresses.begin();
  CHECK(different < 10'000);
}
