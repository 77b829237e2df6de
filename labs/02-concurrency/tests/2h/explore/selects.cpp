// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h: a select sleeps for several channels and beside others, and leaves nothing behind.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/rule.hpp>

#include <patina/rendezvous.hpp>
#include <patina/rt/thread.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <chrono>
#include <deque>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina;

static const auto ignore = [](const auto&) {};

TEST_CASE("2h.09 A select that sleeps is woken by whichever channel gets a message", "[2h.09]") {
  step("select from two channels, and send into the second");
  explore::explore([] {
    const auto one = bounded<int>(1);
    const auto other = bounded<int>(1);
    rt::thread thread([&] { check(other.sender.send(7).has_value(), "there is a receiver"); });
    int received = 0;
    const auto take = [&](const Result<int, Disconnected>& m) { received = m.value_or(-1); };
    check(select(on_recv(one.receiver, ignore), on_recv(other.receiver, take)) == 1,
          "the second got a message");
    check(received == 7, "that message");
    thread.join();
  });
  step("sleep in a select of 40 cases, and send into the channel of the last one");
  explore::explore({.plan = explore::Plan::random, .executions_max = 2}, [] {
    const auto idle = bounded<int>(1);
    const auto last = bounded<int>(1);
    std::deque<RecvCase<int, std::remove_const_t<decltype(ignore)>>> many;
    std::vector<SelectCase*> all;
    while (all.size() < 40)
      all.push_back(&many.emplace_back(all.size() < 39 ? idle.receiver : last.receiver, ignore));
    rt::thread thread(
        [&] { check(patina::choose(all, 0, Patience::forever()) == 39U, "it is woken"); });
    explore::await_sleep_of_others();
    check(last.sender.send(7).has_value(), "there is a receiver");
    thread.join();
  });
}

// raven #403, #493: the wakeup was for the channel from which the select then did not take.
TEST_CASE(
    "2h.11 A select takes away no wake-up: another thread that sleeps in its channel is woken too",
    "[2h.11]") {
  step("receive from one channel in a thread, select from it and another, and send into both");
  explore::explore([] {
    const auto one = unbounded<int>();
    const auto other = unbounded<int>();
    rt::thread receiver([&] { check(other.receiver.recv().has_value(), "one is for it"); });
    rt::thread sender([&] {
      check(other.sender.send(1).has_value(), "there are receivers");
      check(one.sender.send(1).has_value(), "there are receivers");
    });
    if (select(on_recv(one.receiver, ignore), on_recv(other.receiver, ignore)) == 1)
      check(other.sender.send(2).has_value(), "what the select took is replaced");
    receiver.join();
    sender.join();
  });
}

TEST_CASE("2h.12 When a select is over, it is registered in no channel any more", "[2h.12]") {
  step("select from two channels, into which another thread sends one after the other");
  explore::explore([] {
    const auto one = unbounded<int>();
    const auto other = unbounded<int>();
    rt::thread sender([&] {
      check(one.sender.send(1).has_value(), "there is a receiver");
      check(other.sender.send(1).has_value(), "there is a receiver");
    });
    select(on_recv(one.receiver, ignore), on_recv(other.receiver, ignore));
    sender.join();
    check(one.receiver.len() + other.receiver.len() == 1, "one is taken, and one is still there");
  });
}

TEST_CASE("2h.19 A select does one case, whether it reads a buffer or another thread meets it",
          "[2h.19]") {
  step("send into a buffer in one thread and from hand to hand in another; select, then receive");
  explore::explore([] {
    const auto buffered = bounded<int>(1);
    const auto direct = rendezvous<int>();
    rt::thread first([&] { check(buffered.sender.send(1).has_value(), "it is received"); });
    rt::thread second([&] { check(direct.sender.send(1).has_value(), "it is received"); });
    const auto chosen =
        select(on_recv(buffered.receiver, ignore), on_recv(direct.receiver, ignore));
    check((chosen == 0 ? direct : buffered).receiver.recv().value_or(-1) == 1,
          "the other message is still to come");
    first.join();
    second.join();
  });
  step_about("select.fair",
             "select_biased from a full buffer and a waiting sender, in both orders");
  explore::explore(
      {.memory = explore::Memory::sequential, .executions_max = 20, .spurious_max = 0}, [] {
        const auto buffered = bounded<int>(2);
        const auto direct = rendezvous<int>();
        for (int i = 0; i < 2; ++i) check(buffered.sender.send(i).has_value(), "there is room");
        rt::thread thread([&] { check(direct.sender.send(1).has_value(), "it is received"); });
        explore::await_sleep_of_others();
        auto from_buffer = on_recv(buffered.receiver, ignore);
        auto from_sender = on_recv(direct.receiver, ignore);
        check(select_biased(from_buffer, from_sender) == 0, "the buffer is first, so it is chosen");
        check(select_biased(from_sender, from_buffer) == 0, "the sender is first, so it is chosen");
        thread.join();
      });
}

TEST_CASE("2h.13 after sends its message when its time is over, and this wakes a select",
          "[2h.13]") {
  step("select from a channel that never brings anything, and after five milliseconds");
  explore::explore([] {
    const auto start = rt::clock::now();
    const auto timeout = after(std::chrono::milliseconds(5));
    std::optional<Tick> got;
    const auto take = [&](const Result<Tick, Disconnected>& m) {
      if (m) got = *m;
    };
    check(select(on_recv(never<int>(), ignore), on_recv(timeout, take)) == 1, "only that comes");
    check(got && got->due == start + std::chrono::milliseconds(5), "it says when it was due");
    check(rt::clock::now() >= got->due, "it does not come before that");
    check(outcome(timeout.try_recv()) == "empty", "it comes once");
  });
  step_about("select.looks-before-giving-up", "select for 5 ms from a clock that is due in 5 ms");
  explore::explore({.executions_max = 20}, [] {
    const std::chrono::milliseconds time(5);
    check(select_for(time, on_recv(after(time), ignore)) == 0U,
          "a select that wakes at its deadline takes a case that is ready");
  });
  step_about("select.fair", "40 times: sleep in a select whose two clocks are due together");
  explore::explore({.plan = explore::Plan::random, .executions_max = 2}, [] {
    const std::chrono::milliseconds time(5);
    std::size_t second_wins = 0;
    for (int i = 0; i < 40; ++i)
      second_wins += select(on_recv(after(time), ignore), on_recv(after(time), ignore));
    check(second_wins > 0 && second_wins < 40, "each of the two cases is taken sometimes");
    check(select_biased(on_recv(after(time), ignore), on_recv(after(time), ignore)) == 0,
          "select_biased takes the first one");
  });
}

TEST_CASE("2h.15 Each tick goes to one receiver, one period after the previous tick", "[2h.15]") {
  step("receive one tick in each of two threads");
  explore::explore([] {
    const auto start = rt::clock::now();
    const auto clock = tick(std::chrono::milliseconds(5));
    std::optional<Tick> theirs;
    const auto receive = [&] {
      const auto message = clock.recv();
      check(message.has_value(), "recv waits for the next tick if another thread takes this one");
      return message.value_or(Tick{});
    };
    rt::thread thread([&] { theirs = receive(); });
    const Tick mine = receive();
    thread.join();
    check(mine != *theirs, "no tick is received twice");
    check(std::min(mine.due, theirs->due) == start + std::chrono::milliseconds(5),
          "the first is due after one period");
    check(std::max(mine.due, theirs->due) >= start + std::chrono::milliseconds(10),
          "the second is due one period later, or more if nobody looked");
  });
}

TEST_CASE("2h.21 A select that sleeps learns that the other side of its channel is gone",
          "[2h.21]") {
  step("select from a channel, and drop its last sender in another thread");
  explore::explore([] {
    auto [sender, receiver] = bounded<int>(1);
    rt::thread thread([gone = std::move(sender)]() mutable { const auto dies = std::move(gone); });
    bool is_disconnected = false;
    const auto hear = [&](const Result<int, Disconnected>& m) { is_disconnected = !m; };
    check(select(on_recv(receiver, hear), on_recv(never<int>(), ignore)) == 0, "it is told");
    check(is_disconnected, "that nobody sends any more");
    thread.join();
  });
  step("select a send into a full channel, and drop its last receiver in another thread");
  explore::explore([] {
    auto [sender, receiver] = bounded<int>(1);
    check(sender.send(1).has_value(), "there is room for one");
    rt::thread thread(
        [gone = std::move(receiver)]() mutable { const auto dies = std::move(gone); });
    check(select(on_send(sender, 2, ignore), on_recv(never<int>(), ignore)) == 0, "it is told");
    thread.join();
  });
  step("select from a channel without a buffer, and drop its last sender in another thread");
  explore::explore({.executions_max = 500}, [] {
    auto [sender, receiver] = rendezvous<int>();
    rt::thread thread([gone = std::move(sender)]() mutable { const auto dies = std::move(gone); });
    const auto chosen = select(on_recv(never<int>(), ignore), on_recv(receiver, ignore));
    check(chosen == 1, "the case of the disconnected channel is chosen");
    thread.join();
  });
  step("select a send without a buffer, and drop the last receiver in another thread");
  explore::explore({.executions_max = 500}, [] {
    auto [sender, receiver] = rendezvous<int>();
    rt::thread thread(
        [gone = std::move(receiver)]() mutable { const auto dies = std::move(gone); });
    const auto hear = [](const auto& sent) { check(!sent, "the message comes back"); };
    const auto chosen = select(on_recv(never<int>(), ignore), on_send(sender, 2, hear));
    check(chosen == 1, "the case of the disconnected channel is chosen");
    thread.join();
  });
}

TEST_CASE(
    "2h.23 A late receiver gets one tick, and a tick that is taken a little late delays no other",
    "[2h.23]") {
  using std::chrono::milliseconds;
  step("take ticks of 10 ms at 13 ms, on time, at 55 ms, and on time");
  explore::explore([] {
    const auto start = rt::clock::now();
    const auto clock = tick(milliseconds(10));
    rt::this_thread::sleep_until(start + milliseconds(13));
    check(clock.recv()->due == start + milliseconds(10),
          "a tick's `due` is when it was due (10 ms), and not when it was taken (13 ms)");
    check(clock.recv()->due == start + milliseconds(20),
          "the next is due a period later, at 20 ms");
    rt::this_thread::sleep_until(start + milliseconds(55));
    check(clock.recv()->due == start + milliseconds(30), "the late tick was due at 30 ms");
    check(outcome(clock.try_recv()) == "empty", "missed ticks are not repeated");
    check(clock.recv()->due == start + milliseconds(65),
          "the next is due a period from now, at 65 ms");
  });
  step("after 1 ms, ask tick(1500 microseconds) and after(250 microseconds) when they are due");
  explore::explore([] {
    using std::chrono::microseconds;
    const auto start = rt::clock::now();
    const auto clock = tick(microseconds(1500));
    const auto once = after(microseconds(250));
    rt::this_thread::sleep_until(start + milliseconds(1));
    check(once.recv()->due == start + microseconds(250), "ticks.due", "it was due at 0.25 ms");
    check(clock.recv()->due == start + microseconds(1500), "ticks.due", "a tick is due at 1.5 ms");
    check(clock.recv()->due == start + microseconds(3000), "ticks.due", "the next is due at 3 ms");
  });
}
