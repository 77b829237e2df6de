// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c under the explorer: sends so many messages that a channel has to reuse its memory.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/channel.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;

TEST_CASE("2c.38 A message is received before its memory is used for another one", "[2c.38]") {
  step("send 70 messages, let another thread receive them, and send 70 more");
  explore::explore({.plan = explore::Plan::random, .executions_max = 4}, [] {
    constexpr int burst = 70;
    const auto channel = patina::unbounded<int>();
    const auto send_burst = [&] {
      for (int i = 0; i < burst; ++i)
        check(channel.sender.send(i).has_value(), "there is a receiver");
    };
    send_burst();
    patina::rt::thread receiver([&] {
      for (int i = 0; i < burst; ++i)
        check(channel.receiver.recv().value_or(-1) == i, "the messages arrive in order");
    });
    // Wait until the receiver has finished or sleeps. A join would create a happens-before edge,
    // which could hide a data race on the reused memory.
    explore::await_sleep_of_others();
    send_burst();
    receiver.join();
  });
}
