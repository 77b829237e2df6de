// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c under the explorer: a timed wait keeps its deadline when it is woken and has to wait again.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/timed_wait.hpp>

#include <patina/channel.hpp>

#include <chrono>

using namespace testkit;

static const explore::Options some_wakeups{.plan = explore::Plan::random, .executions_max = 100};

static void receive_beside_a_rival(const patina::Channel<int>& channel) {
  const auto times_out = [&](std::chrono::milliseconds time) {
    return outcome(channel.receiver.recv_for(time)) == "timeout";
  };
  explore::check_timed_wait(times_out, [&] {
    static_cast<void>(channel.sender.try_send(1));
    static_cast<void>(channel.receiver.try_recv());
  });
}

TEST_CASE("2c.36 A timed receive keeps its deadline if others take the messages", "[2c.36]") {
  step("receive for 300 ms from a bounded channel, beside a faster receiver");
  explore::explore(some_wakeups, [] { receive_beside_a_rival(patina::bounded<int>(1)); });
  step("do the same with an unbounded channel");
  explore::explore(some_wakeups, [] { receive_beside_a_rival(patina::unbounded<int>()); });
}

TEST_CASE("2c.37 A timed send keeps its deadline if others take the room", "[2c.37]") {
  step("send for 300 ms into a full channel, beside a faster sender");
  explore::explore(some_wakeups, [] {
    const auto channel = patina::bounded<int>(1);
    check(channel.sender.try_send(1).has_value(), "there is room for one");
    const auto times_out = [&](std::chrono::milliseconds time) {
      return outcome(channel.sender.send_for(2, time)) == "timeout";
    };
    explore::check_timed_wait(times_out, [&] {
      static_cast<void>(channel.receiver.try_recv());
      static_cast<void>(channel.sender.try_send(3));
    });
  });
}
