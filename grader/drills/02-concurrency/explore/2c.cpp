// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2c in this file. Give each test a unique title and a unique tag, such as
// [2c.my7] or [2c.my-idea].
//
// The explorer runs the body (the lambda passed to explore()) many times, each time with another
// interleaving of the threads. It detects deadlocks, lost wake-ups and data races on an rt::cell
// automatically. Create all objects inside the body, and write check(condition, "what must be
// true") there in place of CHECK. Two or three threads with one or two calls each are enough.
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
