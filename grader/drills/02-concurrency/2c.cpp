// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2c in this file. Give each test a unique title and a unique tag, such as
// [2c.my7] or [2c.my-idea].
//
// These tests have one thread. Those in explore/ have several. A Tracked value records its
// construction and destruction. The test fails if such a value leaks, is destroyed twice, or is
// read after its destruction. lives() counts the Tracked values that are alive, and the copies and
// moves so far.
#include <testkit/catch.hpp>

#include <patina/channel.hpp>

using namespace testkit;

TEST_CASE("A full channel refuses a message until one is received", "[2c.my1]") {
  const auto channel = patina::bounded<int>(1);
  CHECK(channel.sender.try_send(7).has_value());
  CHECK_FALSE(channel.sender.try_send(8).has_value());
  step("receive the first message");
  CHECK(channel.receiver.try_recv().value_or(0) == 7);
  CHECK(channel.sender.try_send(8).has_value());
}
