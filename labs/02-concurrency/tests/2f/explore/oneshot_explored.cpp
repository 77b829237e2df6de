// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f under the explorer: a oneshot whose two ends are used at the same time, in every order.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/oneshot.hpp>
#include <patina/rt/thread.hpp>

#include <utility>

using namespace testkit;
using patina::Context;
using patina::FlagWaker;
using patina::oneshot;
using patina::rt::thread;

TEST_CASE("2f.37 A Waker that is replaced while another thread sends is not read meanwhile",
          "[2f.37]") {
  step("drop the sender in one thread, poll as two tasks in the other");
  explore::explore([] {
    FlagWaker first;
    FlagWaker second;
    Context first_context(first.waker());
    Context second_context(second.waker());
    auto [sender, receiver] = oneshot<int>();
    thread other([to = std::move(sender)] {});
    bool is_ready = receiver.poll(first_context).is_ready();
    if (!is_ready) is_ready = receiver.poll(second_context).is_ready();
    other.join();
    testkit::check(is_ready || second.wakes() == 1, "the Waker of the latest poll is woken");
  });
}

TEST_CASE("2f.38 If one thread closes while another sends, only one of them touches the value",
          "[2f.38]") {
  step("send in one thread; close and receive in the other");
  explore::explore([] {
    bool came_back = false;
    auto [sender, receiver] = oneshot<int>();
    thread other([to = std::move(sender), &came_back]() mutable {
      came_back = !std::move(to).send(7).has_value();
    });
    receiver.close();
    auto answer = receiver.try_recv();
    const bool arrived = answer.is_ready() && (*answer).has_value();
    other.join();
    testkit::check(arrived != came_back, "the value goes exactly one way");
  });
}

TEST_CASE("2f.63 A poll that replaces its Waker sees the whole value that comes meanwhile",
          "[2f.63]") {
  step("poll as one task; then send in one thread, and poll as another task in the other");
  explore::explore([] {
    const FlagWaker first, second;
    Context first_context(first.waker()), second_context(second.waker());
    auto [sender, receiver] = oneshot<int>();
    testkit::check(!receiver.poll(first_context).is_ready(), "no value was sent yet");
    thread other([to = std::move(sender)]() mutable { static_cast<void>(std::move(to).send(7)); });
    auto answer = receiver.poll(second_context);
    testkit::check(!answer.is_ready() || (*answer).value_or(0) == 7, "the value arrives");
    other.join();
  });
}
