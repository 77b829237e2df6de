// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h under the explorer: a timed wait keeps its deadline when it is woken and has to wait again.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/timed_wait.hpp>

#include <patina/rendezvous.hpp>
#include <patina/rt/thread.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <chrono>

using namespace testkit;

static const explore::Options some_wakeups{.plan = explore::Plan::random, .executions_max = 40};

static void explore_wait(const char* text, bool (*times_out)(std::chrono::milliseconds)) {
  step(text);
  explore::explore(some_wakeups, [&] { explore::check_timed_wait(times_out); });
}

using Ticks = patina::Receiver<patina::Tick>;
using Deadline = patina::rt::clock::time_point;

// Both threads wake up for the tick, but only one gets it. The other has to go back to sleep.
static void explore_shared_tick(bool (*receives)(const Ticks&, Deadline)) {
  using namespace std::chrono_literals;
  using patina::rt::clock;
  explore::explore({.plan = explore::Plan::random, .executions_max = 300}, [&] {
    const auto deadline = clock::now() + 300ms;
    const auto ticks = patina::after(100ms);
    const auto wait = [&] {
      if (receives(ticks, deadline)) return true;
      check(clock::now() >= deadline, "the thread that loses the tick waits until its deadline");
      check(clock::now() <= deadline + 50ms, "the thread that loses the tick keeps its deadline");
      return false;
    };
    bool is_theirs = false;
    patina::rt::thread other([&] { is_theirs = wait(); });
    const bool is_mine = wait();
    other.join();
    check(is_mine != is_theirs, "ticks.once", "exactly one thread gets the tick");
  });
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
  step("select until 300 ms in two threads, from one clock that is due at 100 ms");
  explore_shared_tick([](const Ticks& ticks, Deadline deadline) {
    return patina::select_until(deadline, patina::on_recv(ticks, [](const auto&) {})).has_value();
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
  step("receive until 300 ms in two threads, from one clock that is due at 100 ms");
  explore_shared_tick(
      [](const Ticks& ticks, Deadline deadline) { return ticks.recv_until(deadline).has_value(); });
  step("select from one tick(100ms) in two threads: the loser sleeps until the second tick");
  explore::explore(some_wakeups, [] {
    const auto ticks = patina::tick(std::chrono::milliseconds(100));
    const auto wait = [&] {
      patina::select(patina::on_recv(
          ticks, [](const auto& tick) { check(tick.has_value(), "a tick comes"); }));
    };
    patina::rt::thread other(wait);
    wait();
    other.join();
  });
}
