// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c: random sequences of calls in one thread, and what a message costs.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/channel.hpp>

#include <string>

using namespace testkit;
using namespace std::chrono_literals;

struct Parcel {
  std::unique_ptr<std::size_t> number;
  struct Token {
    // A declared destructor suppresses the move constructor, so a move copies `shared`. Its
    // use_count() therefore includes a moved-from message until that message is destroyed.
    ~Token() = default;
    std::shared_ptr<int> shared;
  } token;
  PATINA_UNSAFE_SEND(Parcel, true);
};

struct ChannelModel {
  std::size_t capacity;  // 0: unbounded
  std::vector<patina::Sender<Parcel>> senders;
  std::vector<patina::Receiver<Parcel>> receivers;
  std::size_t sent = 0, received = 0;  // the messages are numbered
  std::shared_ptr<int> token = std::make_shared<int>();

  explicit ChannelModel(Dice& dice) : capacity(dice.one_in(3) ? 0 : dice.size(300)) {
    step(capacity == 0 ? "make an unbounded channel" : numbered("make a channel for ", capacity));
    auto ends = capacity == 0 ? patina::unbounded<Parcel>() : patina::bounded<Parcel>(capacity);
    senders.push_back(std::move(ends.sender));
    receivers.push_back(std::move(ends.receiver));
  }
  void send(Dice& dice) {
    if (senders.empty()) return;
    step(numbered("send message ", sent));
    const bool is_full = capacity != 0 && sent - received == capacity;
    const auto expect = [&](const auto& result) {
      const bool is_about_ends = receivers.empty() || outcome(result) == "disconnected";
      const RuleScope rule(is_about_ends ? "chan.counts-ends" : "chan.capacity");
      REQUIRE(result.has_value() == (!is_full && !receivers.empty()));
      sent += result ? 1 : 0;
      check(result || result.error().message.number, "chan.nothing-lost", "the message comes back");
      REQUIRE((outcome(result) == "disconnected") == receivers.empty());
    };
    const auto& end = senders[dice.below(senders.size())];
    Parcel parcel{std::make_unique<std::size_t>(sent), {token}};
    if (!is_full && dice.one_in(3)) return expect(end.send(std::move(parcel)));
    if (dice.one_in(8)) return expect(end.send_for(std::move(parcel), -1s));
    if (dice.one_in(50)) return expect(end.send_until(std::move(parcel), {}));
    expect(end.try_send(std::move(parcel)));
  }
  void receive(Dice& dice) {
    if (receivers.empty()) return;
    step("receive");
    const auto expect = [&](const auto& result) {
      REQUIRE(result.has_value() == (received < sent));
      if (result) REQUIRE(*result->number == received++);
      const RuleScope rule("chan.counts-ends");
      if (!result) REQUIRE((outcome(result) == "disconnected") == senders.empty());
    };
    const auto& end = receivers[dice.below(receivers.size())];
    if ((received < sent || senders.empty()) && dice.one_in(3)) return expect(end.recv());
    if (dice.one_in(50)) return expect(end.recv_until({}));
    dice.one_in(8) ? expect(end.recv_for(-1s)) : expect(end.try_recv());
  }
  void clone(Dice&) {
    step("clone an end of each side that is left");
    if (!senders.empty()) senders.push_back(senders.back().clone());
    if (!receivers.empty()) receivers.push_back(receivers.back().clone());
  }
  void drop(Dice& dice) {
    const bool is_sender = dice.one_in(2);
    if ((is_sender ? senders.size() : receivers.size()) <= (dice.one_in(20) ? 0U : 1U)) return;
    step(is_sender ? "drop a sender" : "drop a receiver");
    is_sender ? senders.pop_back() : receivers.pop_back();
    if (receivers.empty()) received = sent;
  }
  void compare() const {
    const RuleScope rule("chan.capacity");
    if (!receivers.empty()) REQUIRE(receivers[0].len() == sent - received);
    if (!senders.empty()) REQUIRE(senders[0].len() == sent - received);
    check(std::cmp_equal(token.use_count() - 1, sent - received), "chan.unread-dies",
          "only unread messages are alive");
  }
};

struct Crate : Delicate {
  using Delicate::Delicate;
  PATINA_UNSAFE_SEND(Crate, true);
};

TEST_CASE("2c.32 With any capacity and any number of ends, a channel is a queue", "[2c.32]") {
  using M = ChannelModel;
  check_sequences<M>({&M::send, &M::receive, &M::clone, &M::drop}, 30'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  step("hold 66,000 messages, and as many ends of each side");
  for (const auto& ends : {patina::bounded<int>(66'000), patina::unbounded<int>()}) {
    std::vector copies(66'000, ends);
    for (int i = 0; i < 66'000; ++i, copies.pop_back()) REQUIRE(ends.sender.try_send(i));
    REQUIRE(ends.receiver.len() == 66'000);
    for (int i = 0; i < 66'000; ++i) REQUIRE(ends.receiver.try_recv().value_or(-1) == i);
    REQUIRE(outcome(ends.receiver.try_recv()) == "empty");
  }
  step(std::string("send 40 messages, and receive them") + kDelicate);
  for (const auto& ends : {patina::bounded<Crate>(40), patina::unbounded<Crate>()}) {
    for (int i = 0; i < 40; ++i) REQUIRE(ends.sender.try_send(Crate(i)).has_value());
    for (int i = 0; i < 40; ++i) REQUIRE(ends.receiver.try_recv()->state() == std::to_string(i));
  }
}

TEST_CASE("2c.33 No call gets slower with more messages in the channel", "[2c.33]") {
  check_work([](Meter& meter) {
    for (const auto& ends : {patina::bounded<Parcel>(meter.size()), patina::unbounded<Parcel>()}) {
      meter.each("send", [&](int) { static_cast<void>(ends.sender.try_send({})); });
      meter.each("clone, and len", [&](int) { return ends.receiver.clone().len(); });
      meter.each("receive", [&](int) { static_cast<void>(ends.receiver.try_recv()); });
    }
  });
}

TEST_CASE("2c.34 A channel keeps nothing of received messages, or of ended waits", "[2c.34]") {
  for (const auto& ends : {patina::bounded<Parcel>(2), patina::unbounded<Parcel>()}) {
    REQUIRE(ends.sender.try_send({}).has_value());
    check_no_growth("send and receive, through new ends", [&](int) {
      REQUIRE(ends.sender.clone().try_send({}).has_value());
      REQUIRE(ends.receiver.clone().try_recv().has_value());
    });
  }
  check_no_growth("drop a channel after some bursts of messages", [](int round) {
    const auto ends = round % 3 == 0 ? patina::bounded<Parcel>(99) : patina::unbounded<Parcel>();
    for (Dice dice(round); round % 20 == 0 && !dice.one_in(4);) {
      for (auto left = dice.size(1200); left > 0 && ends.sender.try_send({});) --left;
      for (auto left = dice.size(1200); left > 0 && ends.receiver.try_recv();) --left;
    }
  });
  const auto idle = patina::unbounded<Parcel>();
  check_no_growth("time out", [&](int) { REQUIRE(!idle.receiver.recv_until({})); });
}
