// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c under the explorer: what len() may return while another thread sends and receives.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/channel.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;

TEST_CASE("2c.39 len never counts a receive without its send", "[2c.39]") {
  step("ask for the length while another thread sends one message and receives it");
  explore::explore({.plan = explore::Plan::random, .executions_max = 2000}, [] {
    const auto channel = patina::bounded<int>(1);
    patina::rt::thread user([&] {
      check(channel.sender.try_send(1).has_value(), "there is room for one");
      check(channel.receiver.try_recv().has_value(), "the message is there");
    });
    for (int i = 0; i < 4; ++i) check(channel.sender.len() <= 1, "the length is 0 or 1");
    user.join();
  });
}

TEST_CASE("2c.41 len is never more than the capacity", "[2c.41]") {
  step("ask for the length while another thread receives the only message and sends the next");
  explore::explore({.executions_max = 3000}, [] {
    const auto channel = patina::bounded<int>(1);
    check(channel.sender.try_send(1).has_value(), "there is room for one");
    patina::rt::thread user([&] {
      check(channel.receiver.try_recv().has_value(), "the message is there");
      check(channel.sender.try_send(2).has_value(), "there is room again");
    });
    check(channel.sender.len() <= 1, "the length is 0 or 1");
    user.join();
  });
}
