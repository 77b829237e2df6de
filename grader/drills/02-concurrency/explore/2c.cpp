// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2c. Each needs a title of its own, and a tag of its own: [2c.my7], [2c.my-idea].
//
// The explorer runs the body again and again, each time in another order of its threads. It finds
// deadlocks, lost wake-ups and races on an rt::cell by itself. Make all objects inside the body,
// and write check(condition, "what must be true") there in place of CHECK. Two or three threads
// with one or two calls each are enough.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/channel.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;

TEST_CASE("A sender that waits for room goes on when there is some", "[2c.my2]") {
  explore::explore([] {
    const auto channel = patina::bounded<int>(1);
    check(channel.sender.send(7).has_value(), "the first message fits");
    patina::rt::thread other([&] { check(channel.sender.send(8).has_value(), "it is sent"); });
    check(channel.receiver.recv().value_or(0) == 7, "the older message comes first");
    other.join();
  });
}
