// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h: where there is no buffer, two parties meet, whoever comes first.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/rendezvous.hpp>
#include <patina/rt/thread.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <chrono>
#include <functional>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina;

static const auto ignore = [](const auto&) {};

TEST_CASE("2h.01 Without a buffer a message goes from hand to hand", "[2h.01]") {
  step("send in one thread, receive in the other");
  explore::explore([] {
    const auto channel = rendezvous<int>();
    rt::thread thread([&] { check(channel.sender.send(7).has_value(), "there is a receiver"); });
    check(channel.receiver.recv().value_or(-1) == 7, "the message that was sent is received");
    thread.join();
  });
}

TEST_CASE("2h.03 A send returns when its message is received, and not before", "[2h.03]") {
  step("note in one thread that the send is over, and look in the other before it receives");
  explore::explore([] {
    const auto channel = rendezvous<int>();
    rt::atomic<bool> is_sent{false};
    rt::thread thread([&] {
      check(channel.sender.send(7).has_value(), "there is a receiver");
      is_sent.store(true);
    });
    check(!is_sent.load(), "nobody has received it yet");
    check(channel.receiver.recv().has_value(), "there is a sender");
    thread.join();
  });
}

TEST_CASE("2h.04 A waiting thread learns that the other side of its channel is gone", "[2h.04]") {
  step("wait on either side of a channel, and let the other side go");
  explore::explore([] {
    auto [sender, unused] = rendezvous<int>();
    auto [other, receiver] = rendezvous<int>();
    rt::thread one([&mine = sender] {
      const auto sent = mine.send(7);
      check(outcome(sent) == "disconnected", "nobody is left to receive it");
      check(sent.error().message == 7, "the send returns its message");
    });
    { const auto gone = std::move(unused); }
    one.join();
    rt::thread two([&mine = receiver] {
      check(outcome(mine.recv()) == "disconnected", "nobody is left to send");
    });
    { const auto gone = std::move(other); }
    two.join();
  });
}

TEST_CASE("2h.05 Sender and receiver agree whether they met, even if the time of one runs out",
          "[2h.05]") {
  step("send and receive, each with a deadline");
  explore::explore([] {
    const auto channel = rendezvous<int>();
    const auto deadline = rt::clock::now() + std::chrono::milliseconds(1);
    bool is_sent = false;
    rt::thread thread([&] { is_sent = channel.sender.send_until(7, deadline).has_value(); });
    const bool is_received = channel.receiver.recv_until(deadline).has_value();
    thread.join();
    check(is_sent == is_received, "what one has given the other has got");
  });
}

// BurntSushi/chan #20: each of both only tries, and none stands still to be found.
TEST_CASE("2h.10 Two selects meet, one that sends and one that receives", "[2h.10]") {
  step("let two threads select, each with a second case that never comes");
  explore::explore([] {
    const auto channel = rendezvous<int>();
    const auto silent = rendezvous<int>();
    rt::thread thread([&] {
      check(select(on_send(channel.sender, 7, ignore), on_recv(silent.receiver, ignore)) == 0,
            "there is somebody who receives");
    });
    int received = 0;
    const auto take = [&](const Result<int, Disconnected>& m) { received = m.value_or(-1); };
    check(select(on_recv(silent.receiver, ignore), on_recv(channel.receiver, take)) == 1,
          "there is somebody who sends");
    check(received == 7, "the message goes over");
    thread.join();
  });
}

TEST_CASE(
    "2h.18 A select that finds two waiting senders takes one message, and the other sender waits "
    "on",
    "[2h.18]") {
  step("send in two threads over two channels; select, and then receive from the other one");
  explore::explore([] {
    const auto one = rendezvous<int>();
    const auto other = rendezvous<int>();
    rt::thread first([&] { check(one.sender.send(1).has_value(), "it is received"); });
    rt::thread second([&] { check(other.sender.send(1).has_value(), "it is received"); });
    int sum = 0;
    const auto add = [&](const Result<int, Disconnected>& m) { sum += m.value_or(-10); };
    const auto chosen = select(on_recv(one.receiver, add), on_recv(other.receiver, add));
    sum += (chosen == 0 ? other : one).receiver.recv().value_or(-10);
    check(sum == 2, "both messages arrive");
    first.join();
    second.join();
  });
}

TEST_CASE("2h.24 A select wakes for the earliest of its clocks, and for room in a full channel",
          "[2h.24]") {
  step("select from clocks that are due after 9, 5 and 7 ms");
  explore::explore([] {
    using std::chrono::milliseconds;
    const auto start = rt::clock::now();
    const auto a = after(milliseconds(9)), b = after(milliseconds(5)), c = after(milliseconds(7));
    const auto chosen = select(on_recv(a, ignore), on_recv(b, ignore), on_recv(c, ignore));
    check(chosen == 1 && rt::clock::now() == start + milliseconds(5), "it wakes after 5 ms");
  });
  step("select to send into a full channel, while another thread receives");
  explore::explore({.executions_max = 1500}, [] {
    const auto channel = bounded<int>(1);
    check(channel.sender.send(1).has_value(), "there is room for one");
    rt::thread thread([&] { check(channel.receiver.recv().has_value(), "a message is there"); });
    select(on_send(channel.sender, 2, ignore));
    thread.join();
  });
}

// With these options, a thread that sleeps stays in line, and every other thread sees it there.
static const explore::Options sleeping_line{.plan = explore::Plan::pct,
                                            .memory = explore::Memory::sequential,
                                            .executions_max = 100,
                                            .spurious_max = 0};

// Starts `count` threads, and returns when all of them sleep in `wait`.
static std::vector<rt::thread> line_up(int count, const std::function<void()>& wait) {
  std::vector<rt::thread> line;
  for (int i = 0; i < count; ++i) line.emplace_back([wait] { wait(); });
  explore::await_sleep_of_others();
  return line;
}

TEST_CASE("2h.25 When one side is gone, every thread that waits on the other side is told",
          "[2h.25]") {
  step("let two threads wait to receive, and drop the only sender");
  explore::explore({.executions_max = 1000}, [] {
    auto [sender, receiver] = rendezvous<int>();
    const auto receive = [&mine = receiver] {
      check(outcome(mine.recv()) == "disconnected", "nobody is left to send");
    };
    rt::thread one(receive);
    rt::thread other(receive);
    { const auto gone = std::move(sender); }
    one.join();
    other.join();
  });
  step("let three threads wait to receive, send one message, and drop the sender at once");
  explore::explore(sleeping_line, [] {
    auto channel = rendezvous<int>();
    rt::atomic<int> met{0};
    auto line = line_up(3, [&] { met += channel.receiver.recv() ? 1 : 0; });
    check(channel.sender.send(7).has_value(), "a receiver waits");
    { const auto gone = std::move(channel.sender); }
    for (rt::thread& thread : line) thread.join();
    check(met == 1, "meet.both-agree", "one receiver has the message");
  });
  step("let three threads wait to send, receive one message, and drop the receiver at once");
  explore::explore(sleeping_line, [] {
    auto channel = rendezvous<int>();
    rt::atomic<int> met{0};
    auto line = line_up(3, [&] { met += channel.sender.send(7) ? 1 : 0; });
    check(channel.receiver.recv().has_value(), "a sender waits");
    { const auto gone = std::move(channel.receiver); }
    for (rt::thread& thread : line) thread.join();
    check(met == 1, "meet.both-agree", "one send has succeeded");
  });
}

TEST_CASE("2h.26 try_send meets a receiver that waits, and try_recv a sender that waits",
          "[2h.26]") {
  const explore::Options a_few_orders{.steps_total_max = 60'000};
  step("wait in recv in one thread, and call try_send in the other until it succeeds");
  explore::explore(a_few_orders, [] {
    const auto channel = rendezvous<int>();
    check(outcome(channel.sender.try_send(0)) == "full", "nobody waits to receive");
    rt::thread other([&] { check(channel.receiver.recv().value_or(-1) == 7, "7 is received"); });
    while (!channel.sender.try_send(7)) rt::this_thread::yield();
    other.join();
  });
  step("wait in send in one thread, and call try_recv in the other until it gets the message");
  explore::explore(a_few_orders, [] {
    const auto channel = rendezvous<int>();
    rt::thread other([&] { check(channel.sender.send(8).has_value(), "there is a receiver"); });
    while (channel.receiver.try_recv().value_or(-1) != 8) rt::this_thread::yield();
    other.join();
  });
  step("let four threads wait to receive, and meet them without waiting, one right after another");
  explore::explore(sleeping_line, [] {
    const auto channel = rendezvous<int>();
    const auto& sender = channel.sender;
    auto line = line_up(4, [&] { check(channel.receiver.recv().has_value(), "a message comes"); });
    check(sender.send_until(1, {}).has_value(), "a send after its deadline meets a receiver");
    check(sender.try_send(2).has_value(), "try_send meets a receiver that still waits");
    check(try_select(on_send(sender, 3, ignore)) == 0U, "try_select meets a waiting receiver");
    check(select_until({}, on_send(sender, 4, ignore)) == 0U, "a late select meets a receiver");
    check(outcome(sender.try_send(5)) == "full", "no receiver is met twice");
    for (rt::thread& thread : line) thread.join();
  });
  step("do the same with four threads that wait to send");
  explore::explore(sleeping_line, [] {
    const auto channel = rendezvous<int>();
    const auto& receiver = channel.receiver;
    auto line = line_up(4, [&] { check(channel.sender.send(7).has_value(), "a receiver comes"); });
    check(receiver.recv_until({}).has_value(), "a receive after its deadline meets a sender");
    check(receiver.try_recv().has_value(), "try_recv meets a sender that still waits");
    check(try_select(on_recv(receiver, ignore)) == 0U, "try_select meets a waiting sender");
    check(select_until({}, on_recv(receiver, ignore)) == 0U, "a late select meets a sender");
    check(outcome(receiver.try_recv()) == "empty", "no sender is met twice");
    for (rt::thread& thread : line) thread.join();
  });
}
