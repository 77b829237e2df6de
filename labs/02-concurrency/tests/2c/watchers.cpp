// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c: the notifications that a channel must give to the select of task 2h.
// <patina/channel/flavour.hpp> says of watch(): "From now on the offer is notified whenever `end`
// may have become ready."
#include <testkit/catch.hpp>

#include <patina/channel.hpp>
#include <patina/channel/offer.hpp>

using namespace testkit;

namespace channel_watchers {

using Ends = patina::Channel<int>;

// Checks that `event` notifies a watcher of `end`. REQUIRES: `event` does not drop that end.
static void expect_news(const Ends& ends, patina::End end, const char* text,
                        const std::function<void()>& event) {
  step(text);
  auto& flavour = end == patina::End::sender ? patina::ChannelAccess<int>::flavour(ends.sender)
                                             : patina::ChannelAccess<int>::flavour(ends.receiver);
  patina::Decision decision;
  patina::Offer<int> offer(decision, 0);
  flavour.watch(end, offer);
  const std::uint32_t news_before = decision.news();
  event();
  const bool is_notified = decision.news() != news_before;
  flavour.unwatch(end, offer);
  check(is_notified,
        "the watcher is notified, as the given push, pop, set_senders_gone and set_receivers_gone "
        "of LockedState do it");
}

}  // namespace channel_watchers

TEST_CASE("2c.40 A watcher is notified of a message, of room, and of the end of the other side",
          "[2c.40]") {
  using channel_watchers::expect_news;
  using patina::End;
  for (const bool is_bounded : {true, false}) {
    step(is_bounded ? "make a channel for one message" : "make an unbounded channel");
    auto ends = is_bounded ? patina::bounded<int>(1) : patina::unbounded<int>();
    expect_news(ends, End::receiver, "watch the receiver, and send",
                [&] { REQUIRE(ends.sender.try_send(1).has_value()); });
    const auto receive = [&] { REQUIRE(ends.receiver.try_recv().has_value()); };
    is_bounded ? expect_news(ends, End::sender, "watch the sender, and receive", receive)
               : receive();
    expect_news(ends, End::receiver, "watch the receiver, and drop the sender",
                [&] { const auto dropped = std::move(ends.sender); });
  }
  auto full = patina::bounded<int>(1);
  REQUIRE(full.sender.try_send(1).has_value());
  expect_news(full, End::sender, "watch the sender of a full channel, and drop the receiver",
              [&] { const auto dropped = std::move(full.receiver); });
}
