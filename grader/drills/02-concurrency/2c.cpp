// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2c. Each needs a title of its own, and a tag of its own: [2c.my7], [2c.my-idea].
//
// These tests have one thread. Those in explore/ have several. A Tracked value reports its life:
// the test fails if it leaks, is destroyed twice, or is read after its end. lives() counts what is
// alive, and the copies and moves so far.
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
