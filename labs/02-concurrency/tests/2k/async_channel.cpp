// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: a channel between tasks, both ends polled by hand.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/noted_call.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/async_channel.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::async_bounded;
using patina::async_unbounded;
using patina::AsyncReceiver;
using patina::AsyncSender;
using patina::AsyncSending;
using patina::ChannelClosed;
using patina::Context;
using patina::FlagWaker;

// A task that sends one message.
struct Sending {
  enum Answer { waits, sent, came_back };

  Sending(const AsyncSender<MoveOnly>& sender, int value)
      : number(value), future(sender.send(MoveOnly("message", value))) {}
  Answer poll() {
    Context context(flag.waker());
    auto answer = future->poll(context);
    const Answer result = !answer.is_ready() ? waits : (*answer).has_value() ? sent : came_back;
    const char* const words[] = {"pending", "sent", "closed: the message comes back"};
    note_parts("poll send(", number, ") -> ", words[result], "; wakes so far: ", flag.wakes());
    return result;
  }

  int number;
  FlagWaker flag;
  std::optional<AsyncSending<MoveOnly>> future;
};

// The next message; 0 if there is none yet, -1 if there will be none.
static int next(AsyncReceiver<MoveOnly>& receiver) {
  auto answer = receiver.try_recv();
  const int result = !answer.is_ready() ? 0 : (*answer).has_value() ? (*answer)->value() : -1;
  if (result > 0) note_parts("try_recv() -> message ", result);
  if (result <= 0) note_parts("try_recv() -> ", result == 0 ? "pending (0)" : "ChannelClosed (-1)");
  return result;
}

TEST_CASE("2k.05 A message wakes the waiting receiver, and messages arrive in the order of sending",
          "[2k.05]") {
  step("poll a recv of an empty channel");
  auto [sender, receiver] = async_unbounded<MoveOnly>();
  FlagWaker flag;
  Context context(flag.waker());
  auto receiving = receiver.recv();
  CHECK_FALSE(receiving.poll(context).is_ready());
  step("send three");
  for (int i = 1; i <= 3; ++i) CHECK(sender.try_send(MoveOnly("message", i)).has_value());
  CHECK(flag.wakes() >= 1);
  auto first = receiving.poll(context);
  REQUIRE(first.is_ready());
  CHECK((*first)->value() == 1);
  CHECK(next(receiver) == 2);
  CHECK(next(receiver) == 3);
  CHECK(next(receiver) == 0);
  step(std::string("send eight messages, and receive them") + kDelicate);
  auto ends = async_unbounded<Delicate>();
  for (int i = 0; i < 8; ++i) REQUIRE(ends.sender.try_send(Delicate(i)).has_value());
  for (int i = 0; i < 8; ++i)
    REQUIRE(ends.receiver.try_recv().take()->state() == std::to_string(i));
}

TEST_CASE("2k.06 A send waits while the channel is full, and waiting sends get room in their order",
          "[2k.06]") {
  step("poll three sends into a channel for one");
  auto [sender, receiver] = async_bounded<MoveOnly>(1);
  Sending first(sender, 1);
  Sending second(sender, 2);
  Sending third(sender, 3);
  Sending late(sender, 4);
  CHECK(first.poll() == Sending::sent);
  CHECK(second.poll() == Sending::waits);
  CHECK(third.poll() == Sending::waits);
  step("receive: the room is promised to the second");
  CHECK(next(receiver) == 1);
  CHECK(second.flag.wakes() == 1);
  CHECK(third.flag.wakes() == 0);
  const auto refused = sender.try_send(MoveOnly("try", 5));
  REQUIRE_FALSE(refused.has_value());
  CHECK_FALSE(refused.error().is_closed);
  CHECK(refused.error().value.value() == 5);
  CHECK(late.poll() == Sending::waits);
  CHECK(second.poll() == Sending::sent);
  step("receive again");
  CHECK(next(receiver) == 2);
  CHECK(third.poll() == Sending::sent);
  CHECK(next(receiver) == 3);
  CHECK(late.poll() == Sending::sent);
  step("let three wait, and poll them again, the last one first and with other Wakers");
  Sending line[] = {Sending(sender, 5), Sending(sender, 6), Sending(sender, 7)};
  for (Sending& one : line) REQUIRE(one.poll() == Sending::waits);
  const FlagWaker other_task;
  Context context(other_task.waker());
  for (const int place : {2, 1, 0}) REQUIRE_FALSE(line[place].future->poll(context).is_ready());
  step("receive three times: the first polls have decided the order");
  for (const int place : {0, 1, 2}) {
    CHECK(next(receiver) == 4 + place);
    REQUIRE(line[place].poll() == Sending::sent);
  }
  step("empty a channel for two while a send waits: afterwards it still has room for two");
  auto wider = async_bounded<MoveOnly>(2);
  for (int round = 0; round < 2; ++round) {
    for (int i = 1; i <= 2; ++i) REQUIRE(Sending(wider.sender, i).poll() == Sending::sent);
    Sending waiting(wider.sender, 3);
    REQUIRE(waiting.poll() == Sending::waits);
    for (int i = 1; i <= 2; ++i) CHECK(next(wider.receiver) == i);
    CHECK(waiting.poll() == Sending::sent);
    CHECK(next(wider.receiver) == 3);
  }
}

TEST_CASE("2k.07 A send that is dropped has sent nothing, and gives up its place and its room",
          "[2k.07]") {
  step("poll four sends into a channel for one");
  auto [sender, receiver] = async_bounded<MoveOnly>(1);
  std::vector<Sending> sends;
  sends.reserve(5);
  for (int i = 1; i <= 5; ++i) sends.emplace_back(sender, i);
  CHECK(sends[0].poll() == Sending::sent);
  for (int i = 1; i <= 3; ++i) CHECK(sends[static_cast<std::size_t>(i)].poll() == Sending::waits);
  step("drop the second, which waits, and receive: the third is promised the room");
  sends[1].future.reset();
  CHECK(next(receiver) == 1);
  CHECK(sends[2].flag.wakes() == 1);
  step("drop the third");
  sends[2].future.reset();
  CHECK(sends[3].flag.wakes() == 1);
  CHECK(sends[3].poll() == Sending::sent);
  CHECK(next(receiver) == 4);
  step("drop a send that has room while nobody waits: the channel is as empty as before");
  CHECK(sends[4].poll() == Sending::sent);
  Sending last(sender, 6);
  CHECK(last.poll() == Sending::waits);
  CHECK(next(receiver) == 5);
  last.future.reset();
  CHECK(next(receiver) == 0);
  CHECK(sender.try_send(MoveOnly("try", 7)).has_value());
  CHECK(next(receiver) == 7);
}

TEST_CASE("2k.08 After the last sender is gone, its messages still arrive, and then ChannelClosed",
          "[2k.08]") {
  FlagWaker flag;
  Context context(flag.waker());
  auto channel = async_bounded<MoveOnly>(1);
  AsyncReceiver<MoveOnly>& receiver = channel.receiver;
  std::optional first(std::move(channel.sender));
  std::optional second(*first);
  step("drop one of two senders, with a message in");
  CHECK(first->try_send(MoveOnly("message", 1)).has_value());
  first.reset();
  CHECK(next(receiver) == 1);
  CHECK(next(receiver) == 0);
  auto receiving = receiver.recv();
  CHECK_FALSE(receiving.poll(context).is_ready());
  step("send another one, and drop the last sender");
  CHECK(second->try_send(MoveOnly("message", 2)).has_value());
  second.reset();
  CHECK(flag.wakes() == 1);
  CHECK(next(receiver) == 2);
  CHECK(next(receiver) == -1);
  step("drop the last sender while the receiver waits");
  auto other = async_unbounded<MoveOnly>();
  std::optional only(std::move(other.sender));
  auto waiting = other.receiver.recv();
  CHECK_FALSE(waiting.poll(context).is_ready());
  only.reset();
  CHECK(flag.wakes() == 2);
  CHECK(next(other.receiver) == -1);
}

TEST_CASE(
    "2k.09 When the receiver goes, sends return their messages, and unread ones are destroyed",
    "[2k.09]") {
  step("poll two sends into a channel for one");
  auto channel = async_bounded<MoveOnly>(1);
  std::optional receiver(std::move(channel.receiver));
  Sending first(channel.sender, 1);
  Sending second(channel.sender, 2);
  CHECK(first.poll() == Sending::sent);
  CHECK(second.poll() == Sending::waits);
  CHECK(lives().alive == 3);  // one in the channel, one moved from, one that waits
  step("close: what is in may still come out");
  receiver->close();
  CHECK(second.flag.wakes() == 1);
  CHECK(second.poll() == Sending::came_back);
  step("drop the receiver");
  const int before = lives().alive;
  receiver.reset();
  CHECK(lives().alive == before - 1);
  const auto refused = channel.sender.try_send(MoveOnly("try", 3));
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().is_closed);
}

TEST_CASE("2k.23 A recv and a waiting send wake the Waker of their latest poll", "[2k.23]") {
  auto [sender, receiver] = async_bounded<MoveOnly>(1);
  const FlagWaker first, second, other_task;
  Context first_context(first.waker()), second_context(second.waker());
  step("poll a recv as one task and as another, look with try_recv, and send");
  auto receiving = receiver.recv();
  CHECK_FALSE(receiving.poll(first_context).is_ready());
  CHECK_FALSE(receiving.poll(second_context).is_ready());
  CHECK(next(receiver) == 0);
  CHECK(Sending(sender, 1).poll() == Sending::sent);
  CHECK(second.wakes() == 1);
  step("poll a send into the full channel as one task and as another, and receive");
  Sending waiting(sender, 2);
  CHECK(waiting.poll() == Sending::waits);
  Context other_context(other_task.waker());
  CHECK_FALSE(waiting.future->poll(other_context).is_ready());
  CHECK(next(receiver) == 1);
  CHECK(other_task.wakes() == 1);
}

TEST_CASE(
    "2k.24 After close every send fails, even with promised room, and the messages inside come out",
    "[2k.24]") {
  step("fill a channel for two");
  auto [sender, receiver] = async_bounded<MoveOnly>(2);
  for (int i = 1; i <= 2; ++i) CHECK(Sending(sender, i).poll() == Sending::sent);
  Sending promised(sender, 3), second(sender, 4), third(sender, 5);
  step("let three sends wait, receive one message, and close");
  for (Sending* one : {&promised, &second, &third}) CHECK(one->poll() == Sending::waits);
  CHECK(next(receiver) == 1);
  receiver.close();
  CHECK(second.flag.wakes() == 1);
  CHECK(third.flag.wakes() == 1);
  step("poll the three sends, of which the first was promised room");
  for (Sending* one : {&promised, &second, &third}) CHECK(one->poll() == Sending::came_back);
  step("receive the rest, while the sender lives");
  CHECK(next(receiver) == 2);
  CHECK(next(receiver) == -1);
}

TEST_CASE("2k.25 A send that had to wait wakes the receiver when its message goes in", "[2k.25]") {
  step("poll two sends into a channel for one");
  auto [sender, receiver] = async_bounded<MoveOnly>(1);
  CHECK(Sending(sender, 1).poll() == Sending::sent);
  Sending waiting(sender, 2);
  CHECK(waiting.poll() == Sending::waits);
  step("empty the channel, and wait for the next message");
  CHECK(next(receiver) == 1);
  const FlagWaker flag;
  Context context(flag.waker());
  auto receiving = receiver.recv();
  CHECK_FALSE(receiving.poll(context).is_ready());
  step("poll the send, which has room now");
  CHECK(waiting.poll() == Sending::sent);
  CHECK(flag.wakes() == 1);
}
