// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c under the explorer: random sequences of threads that send, receive and time out.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/sequences.hpp>

#include <patina/channel.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;
using namespace std::chrono_literals;

static void play_calls(Dice dice, std::size_t length) {
  const std::size_t capacity = dice.below(4);
  step(capacity == 0 ? "make an unbounded channel" : numbered("make a channel for ", capacity));
  auto ends = capacity == 0 ? patina::unbounded<int>() : patina::bounded<int>(capacity);
  std::vector<patina::rt::thread> threads;
  int sending = 0, receiving = 0, held = 0;  // the explorer runs one thread at a time
  for (const std::size_t sends = dice.below(5); threads.size() < length;) {
    const bool is_send = dice.next() % 4 < sends;
    const bool is_timed = dice.one_in(3);
    step(std::string("a thread calls ") + (is_send ? "send" : "recv") + (is_timed ? "_for" : ""));
    ++(is_send ? sending : receiving);
    if (is_send)
      threads.emplace_back([&, is_timed, end = ends.sender] {
        if (is_timed ? end.send_for(1, 1s).has_value() : end.send(1).has_value()) ++held;
        --sending;
      });
    else
      threads.emplace_back([&, is_timed, end = ends.receiver] {
        if (is_timed ? end.recv_for(1s).has_value() : end.recv().has_value()) --held;
        --receiving;
      });
    if (dice.one_in(2) && threads.size() < length) continue;
    explore::await_sleep_of_others();
    check(receiving == 0 || held == 0, "no receiver sleeps while there is a message");
    check(sending == 0 || std::cmp_equal(held, capacity), "no sender sleeps while there is room");
  }
  step("drop the first sender and receiver, which ends all waits");
  ends = patina::unbounded<int>();
  for (auto& each : threads) each.join();
}

TEST_CASE("2c.35 In any sequence of calls, a thread sleeps until it can go on", "[2c.35]") {
  Dice dice(seed());
  for (std::size_t i = 0; i < 120; ++i) {
    const auto body = [i, drawn = dice.next()] { play_calls(Dice(drawn), 1 + i / 12); };
    if (explore::explore({.plan = explore::Plan::random, .executions_max = 8}, body).has_failed())
      return;
  }
}
