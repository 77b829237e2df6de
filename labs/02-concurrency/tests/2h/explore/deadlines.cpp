// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h under the explorer: timed waits that are woken in vain while time passes.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/timed_wait.hpp>

#include <patina/rendezvous.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <chrono>

using namespace testkit;

static const explore::Options some_wakeups{.plan = explore::Plan::random, .executions_max = 40};

static void explore_wait(const char* text, bool (*times_out)(std::chrono::milliseconds)) {
  step(text);
  explore::explore(some_wakeups, [&] { explore::check_timed_wait(times_out); });
}

TEST_CASE("2h.27 A timed rendezvous or select keeps its deadline if it is woken in vain",
          "[2h.27]") {
  explore_wait("send for 300 ms without a partner", [](std::chrono::milliseconds time) {
    return !patina::rendezvous<int>().sender.send_for(1, time).has_value();
  });
  explore_wait("receive for 300 ms without a partner", [](std::chrono::milliseconds time) {
    return !patina::rendezvous<int>().receiver.recv_for(time).has_value();
  });
  step("select for 300 ms, beside a faster receiver");
  explore::explore(some_wakeups, [] {
    const auto channel = patina::bounded<int>(1);
    const auto times_out = [&](std::chrono::milliseconds time) {
      return !patina::select_for(time, patina::on_recv(channel.receiver, [](const auto&) {}));
    };
    explore::check_timed_wait(times_out, [&] {
      static_cast<void>(channel.sender.try_send(1));
      static_cast<void>(channel.receiver.try_recv());
    });
  });
}

TEST_CASE("2h.28 A wait for a clock ends on time if it is woken in vain", "[2h.28]") {
  explore_wait("receive for 300 ms from never()", [](std::chrono::milliseconds time) {
    return !patina::never<int>().recv_for(time).has_value();
  });
  explore_wait("receive a tick that is due in 300 ms", [](std::chrono::milliseconds time) {
    check(patina::tick(time).recv().has_value(), "the tick comes");
    return true;
  });
  explore_wait("select from after(300ms)", [](std::chrono::milliseconds time) {
    return patina::select(patina::on_recv(patina::after(time), [](const auto&) {})) == 0;
  });
}
