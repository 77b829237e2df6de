// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: Inflights, compared with counting by hand.
#include <testkit/catch.hpp>
#include <testkit/raft/noted_inflights.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <cstdint>
#include <map>

using namespace testkit;
using patina::raft::Index;

TEST_CASE("3g.01 The window counts the messages and bytes that are not answered yet", "[3g.01]") {
  NotedInflights sent;
  CHECK(sent.is_empty());
  step("three messages: one of a hundred bytes, one of none, one of fifty");
  sent.add(Index{3}, 100);
  sent.add(Index{4}, 0);
  sent.add(Index{9}, 50);
  CHECK(sent.messages() == 3);
  CHECK(sent.bytes() == 150);
  step("the first message is answered");
  sent.free_to(Index{3});
  CHECK(sent.messages() == 2);
  CHECK(sent.bytes() == 50);
  step("the other messages are answered");
  sent.free_to(Index{9});
  CHECK(sent.is_empty());
  CHECK(sent.bytes() == 0);
  step("an index and a size that need more than 32 bits");
  constexpr std::uint64_t large = std::uint64_t{1} << 32;
  sent.add(Index{large + 10}, large);
  sent.add(Index{large + 11}, 1);
  sent.free_to(Index{large + 9});
  sent.free_to(Index{11});
  CHECK(sent.bytes() == large + 1);
  sent.free_to(Index{large + 10});
  CHECK(sent.bytes() == 1);
}

TEST_CASE(
    "3g.02 An answer frees the messages that end at its index or before, and no others (etcd "
    "Inflights.FreeLE)",
    "[3g.02]") {
  NotedInflights sent;
  for (std::uint64_t last = 10; last <= 40; last += 10) sent.add(Index{last}, last);
  step("an answer that ends before the first message does");
  sent.free_to(Index{9});
  CHECK(sent.messages() == 4);
  step("an answer that ends within the third message");
  sent.free_to(Index{25});
  CHECK(sent.messages() == 2);
  CHECK(sent.bytes() == 70);
  step("older answers");
  sent.free_to(Index{25});
  sent.free_to(Index{10});
  CHECK(sent.messages() == 2);
  step("an answer beyond all messages");
  sent.free_to(Index{1000});
  CHECK(sent.is_empty());
  CHECK(sent.bytes() == 0);
}

TEST_CASE(
    "3g.03 After the window was cleared, neither its messages nor their bytes count (etcd e419ba5)",
    "[3g.03]") {
  NotedInflights sent;
  for (std::uint64_t last = 5; last <= 9; ++last) sent.add(Index{last}, 100);
  sent.clear();
  CHECK(sent.is_empty());
  CHECK(sent.bytes() == 0);
  step("the next one begins before where the last one ended");
  sent.add(Index{5}, 7);
  CHECK(sent.messages() == 1);
  CHECK(sent.bytes() == 7);
  sent.free_to(Index{5});
  CHECK(sent.is_empty());
}

namespace {

struct WindowModel {
  NotedInflights sent;
  std::map<std::uint64_t, std::uint64_t> unanswered;  // bytes, by the message's last entry
  std::uint64_t unanswered_bytes = 0;
  std::uint64_t last = 0;

  void add(Dice& dice) {
    last += 1 + dice.below(3);
    const std::uint64_t bytes = dice.below(1000);
    step(numbered("add a message up to entry ", last) + numbered(", with bytes: ", bytes));
    sent.add(Index{last}, bytes);
    unanswered[last] = bytes;
    unanswered_bytes += bytes;
  }

  void answer(Dice& dice) {
    const std::uint64_t answered = unanswered.empty() ? last : unanswered.begin()->first - 1;
    const std::uint64_t index = answered + dice.size(last - answered);
    step_about("raft.window-frees", numbered("free the messages up to entry ", index));
    sent.free_to(Index{index});
    while (!unanswered.empty() && unanswered.begin()->first <= index) {
      unanswered_bytes -= unanswered.begin()->second;
      unanswered.erase(unanswered.begin());
    }
  }

  void clear(Dice&) {
    step_about("raft.window-empties", "clear the window");
    sent.clear();
    unanswered.clear();
    unanswered_bytes = 0;
  }

  void compare() const {
    REQUIRE(sent.messages() == unanswered.size());
    REQUIRE(sent.bytes() == unanswered_bytes);
  }
};

}  // namespace

TEST_CASE("3g.04 After any number of messages, the window still counts exactly the unanswered ones",
          "[3g.04]") {
  using M = WindowModel;
  check_sequences<M>({&M::add, &M::add, &M::answer, &M::clear}, 20'000, Shrink::numbers);
}
