// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c: how a channel ends. Each side has many ends, and is gone with its last one.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/channel.hpp>

#include <chrono>
#include <optional>
#include <type_traits>
#include <utility>

using namespace testkit;
using namespace patina;

struct Letter : MoveOnly {
  using MoveOnly::MoveOnly;
  PATINA_UNSAFE_SEND(Letter, true);
};

struct Silent {};  // says nothing of threads

TEST_CASE("2c.08 Sent values still arrive after the last sender is gone, then comes the end",
          "[2c.08]") {
  std::optional<Receiver<Letter>> receiver;
  {
    auto channel = bounded<Letter>(2);
    receiver = std::move(channel.receiver);
    REQUIRE(outcome(channel.sender.send(Letter("first", 1))) == "done");
    REQUIRE(outcome(channel.sender.send(Letter("second", 2))) == "done");
    step("let the only sender go");
  }
  CHECK(lives().alive == 2);
  step("receive what it left");
  CHECK(receiver->recv()->value() == 1);
  CHECK(receiver->try_recv()->value() == 2);
  CHECK(outcome(receiver->recv()) == "disconnected");
  CHECK(outcome(receiver->recv()) == "disconnected");
}

TEST_CASE(
    "2c.09 When the last receiver goes, unread messages are destroyed, and later sends return "
    "theirs",
    "[2c.09]") {
  auto [sender, receiver] = unbounded<Letter>();
  REQUIRE(outcome(sender.send(Letter("first", 1))) == "done");
  REQUIRE(outcome(sender.send(Letter("second", 2))) == "done");
  step("drop the only receiver, with two letters unread");
  { const auto gone = std::move(receiver); }
  CHECK(lives().alive == 0);
  CHECK(sender.len() == 0);
  step_about("chan.nothing-lost", "send a letter that nobody can receive");
  const auto refused = sender.send(Letter("third", 3));
  REQUIRE(outcome(refused) == "disconnected");
  CHECK(refused.error().message.value() == 3);
  CHECK(outcome(sender.try_send(Letter("fourth", 4))) == "disconnected");
  CHECK(outcome(sender.send_for(Letter("fifth", 5), std::chrono::hours(1))) == "disconnected");
}

TEST_CASE("2c.10 A clone of a sender or receiver counts as one more, and a move does not",
          "[2c.10]") {
  auto [first, receiver] = bounded<int>(1);
  std::optional<Sender<int>> second = first.clone();
  step("move the first sender, and let what it became go");
  { const auto gone = std::move(first); }
  CHECK(outcome(receiver.try_recv()) == "empty");
  step("let its clone go");
  second.reset();
  CHECK(outcome(receiver.try_recv()) == "disconnected");

  auto [sender, one] = bounded<int>(1);
  std::optional<Receiver<int>> other = one;
  step("assign a receiver over another, which lets that one go");
  other = std::move(one);
  CHECK(outcome(sender.try_send(1)) == "done");
  other.reset();
  CHECK(outcome(sender.try_send(2)) == "disconnected");
}

TEST_CASE("2c.11 same_channel tells the ends of one channel from those of another", "[2c.11]") {
  step("compare ends with their clones, and with the ends of another channel");
  const auto [sender, receiver] = unbounded<int>();
  const auto twin = unbounded<int>();
  CHECK(sender.same_channel(sender.clone()));
  CHECK(receiver.same_channel(receiver.clone()));
  CHECK_FALSE(sender.same_channel(twin.sender));
  CHECK_FALSE(receiver.same_channel(twin.receiver));
}

TEST_CASE("2c.12 A buffer without room asserts, and so does using a moved-from sender or receiver",
          "[2c.12]") {
  auto [sender, receiver] = bounded<int>(1);
  step("make a channel without room");
  CHECK(death_of([] { static_cast<void>(bounded<int>(0)); }).asserted());
  step("move the sender and the receiver, and use the moved-from ones");
  const auto new_sender = std::move(sender);
  const auto new_receiver = std::move(receiver);
  CHECK(death_of([&old = sender] { static_cast<void>(old.send(1)); }).says("moved"));
  CHECK(death_of([&old = receiver] { static_cast<void>(old.recv()); }).says("moved"));
  CHECK(death_of([&old = sender] { static_cast<void>(old.clone()); }).says("moved"));
  CHECK(death_of([&old = receiver] { static_cast<void>(old.clone()); }).asserted());
  CHECK(outcome(new_sender.send(1)) == "done");
}

// The forbidden, asked as questions that the compiler answers.
TEST_CASE("2c.13 A Sender or Receiver is Send and Sync if its messages are Send", "[2c.13]") {
  CHECK(Send<Sender<int>>);
  CHECK(Sync<Sender<int>>);
  CHECK(Send<Receiver<Letter>>);
  CHECK(Sync<Receiver<Letter>>);
  CHECK_FALSE(Send<Sender<Silent>>);
  CHECK_FALSE(Sync<Sender<Silent>>);
  CHECK_FALSE(Send<Receiver<Silent>>);
  CHECK_FALSE(Sync<Receiver<Silent>>);
  CHECK(Sync<Sender<Letter>>);
  CHECK(Send<Sender<Sender<int>>>);
  CHECK_FALSE(std::is_default_constructible_v<Sender<int>>);
  CHECK(std::is_nothrow_move_constructible_v<Sender<int>>);
  CHECK(std::is_nothrow_move_constructible_v<Receiver<int>>);
  step("use two ends through const, as two threads do that share them");
  const auto channel = bounded<int>(1);
  CHECK(outcome(channel.sender.send(7)) == "done");
  CHECK(channel.receiver.recv().value_or(-1) == 7);
}

TEST_CASE("2c.29 Unread messages stay while one receiver is left, and all go with the last one",
          "[2c.29]") {
  for (const bool has_limit : {true, false}) {
    auto [sender, receiver] = has_limit ? bounded<Letter>(70) : unbounded<Letter>();
    for (int i = 0; i < 70; ++i) REQUIRE(outcome(sender.send(Letter("letter", i))) == "done");
    step(has_limit ? "drop a clone of a bounded receiver" : "drop a clone of an unbounded one");
    { const auto clone = receiver.clone(); }
    REQUIRE(receiver.len() == 70);
    step("assign a receiver of another channel to the last one");
    const auto other = bounded<Letter>(1);
    receiver = other.receiver;
    CHECK(lives().alive == 0);
    CHECK(outcome(sender.try_send(Letter("late"))) == "disconnected");
  }
}
