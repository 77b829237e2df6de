// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: a channel for one message, its two ends polled and used by hand.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/rule.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/oneshot.hpp>

#include <string>
#include <utility>

using namespace testkit;
using patina::Canceled;
using patina::Context;
using patina::FlagWaker;
using patina::oneshot;

TEST_CASE("2f.04 A oneshot carries one value, whether it is sent before the poll or after",
          "[2f.04]") {
  FlagWaker flag;
  Context context(flag.waker());
  {
    auto [sender, receiver] = oneshot<MoveOnly>();
    step("send, then poll");
    CHECK(std::move(sender).send(MoveOnly("a", 7)).has_value());
    auto answer = receiver.poll(context);
    REQUIRE(answer.is_ready());
    CHECK((*answer)->value() == 7);
    CHECK(flag.wakes() == 0);
  }
  auto [sender, receiver] = oneshot<MoveOnly>();
  step("poll, then send");
  CHECK_FALSE(receiver.poll(context).is_ready());
  CHECK(std::move(sender).send(MoveOnly("b", 8)).has_value());
  CHECK(flag.wakes() == 1);
  auto answer = receiver.poll(context);
  REQUIRE(answer.is_ready());
  CHECK((*answer)->value() == 8);
}

// Asks for the answer as soon as it is woken, as an executor in another thread may do.
struct ReceivesInWake final : patina::Wakeable {
  explicit ReceivesInWake(patina::OneshotReceiver<int>& own) : receiver(own) {}
  void wake() noexcept override { has_answer = has_answer || receiver.try_recv().is_ready(); }
  patina::OneshotReceiver<int>& receiver;
  bool has_answer = false;
};

TEST_CASE("2f.05 A sender that goes without sending wakes the receiver with Canceled", "[2f.05]") {
  FlagWaker flag;
  Context context(flag.waker());
  auto [sender, receiver] = oneshot<int>();
  CHECK_FALSE(receiver.poll(context).is_ready());
  step("drop the sender");
  { const auto gone = std::move(sender); }
  CHECK(flag.wakes() == 1);
  auto answer = receiver.poll(context);
  REQUIRE(answer.is_ready());
  CHECK((*answer == patina::unexpected(Canceled{})));
  for (const bool sends : {false, true}) {
    step(std::string(sends ? "send" : "drop the sender") + ": the wake calls try_recv at once");
    auto ends = oneshot<int>();
    const auto task = patina::CountedPtr<ReceivesInWake>::make(ends.receiver);
    const patina::Waker waker(task);
    Context eager(waker);
    REQUIRE_FALSE(ends.receiver.poll(eager).is_ready());
    {
      auto gone = std::move(ends.sender);
      if (sends) static_cast<void>(std::move(gone).send(7));
    }
    check(task->has_answer, "the answer is there by the time that the receiver is woken");
  }
}

TEST_CASE("2f.06 Of two polls with different Wakers the later one is woken (tokio #4747)",
          "[2f.06]") {
  FlagWaker first;
  FlagWaker second;
  Context first_context(first.waker());
  Context second_context(second.waker());
  auto [sender, receiver] = oneshot<int>();
  step("poll as one task, then as another, which took the receiver over");
  CHECK_FALSE(receiver.poll(first_context).is_ready());
  CHECK_FALSE(receiver.poll(second_context).is_ready());
  step("send");
  CHECK(std::move(sender).send(7).has_value());
  CHECK(second.wakes() == 1);
}

TEST_CASE("2f.07 After close, a send gives the value back and the receiver gets Canceled",
          "[2f.07]") {
  auto [sender, receiver] = oneshot<MoveOnly>();
  CHECK_FALSE(sender.is_closed());
  step("close, then send");
  receiver.close();
  CHECK(sender.is_closed());
  const auto sent = std::move(sender).send(MoveOnly("a", 7));
  REQUIRE_FALSE(sent.has_value());
  CHECK(sent.error().value() == 7);
  step("receive");
  auto answer = receiver.try_recv();
  REQUIRE(answer.is_ready());
  CHECK_FALSE((*answer).has_value());
}

TEST_CASE("2f.08 A value that was sent before close still arrives", "[2f.08]") {
  auto [sender, receiver] = oneshot<MoveOnly>();
  CHECK_FALSE(receiver.try_recv().is_ready());
  step("send, close, receive");
  CHECK(std::move(sender).send(MoveOnly("a", 7)).has_value());
  receiver.close();
  auto answer = receiver.try_recv();
  REQUIRE(answer.is_ready());
  REQUIRE((*answer).has_value());
  CHECK((*answer)->value() == 7);
}

TEST_CASE(
    "2f.47 A poll after close gives Canceled, and a send to a dropped receiver gives the value "
    "back",
    "[2f.47]") {
  FlagWaker flag;
  Context context(flag.waker());
  auto [sender, receiver] = oneshot<MoveOnly>();
  step("poll, close, and poll again while the sender lives");
  CHECK_FALSE(receiver.poll(context).is_ready());
  receiver.close();
  auto answer = receiver.poll(context);
  REQUIRE(answer.is_ready());
  CHECK_FALSE((*answer).has_value());
  step("poll another receiver, drop it, and send");
  auto other = oneshot<MoveOnly>();
  CHECK_FALSE(other.receiver.poll(context).is_ready());
  { const auto gone = std::move(other.receiver); }
  const auto sent = std::move(other.sender).send(MoveOnly("a", 7));
  REQUIRE_FALSE(sent.has_value());
  CHECK(sent.error().value() == 7);
  step_about("async.oneshot", std::string("send before a close, and after one") + kDelicate);
  auto open = oneshot<Delicate>();
  REQUIRE(std::move(open.sender).send(Delicate(7)).has_value());
  CHECK(open.receiver.try_recv().take()->state() == "7");
  auto closed = oneshot<Delicate>();
  closed.receiver.close();
  CHECK(std::move(closed.sender).send(Delicate(8)).error().state() == "8");
}

TEST_CASE("2f.48 A sender sends once, and asserts if it is used again", "[2f.48]") {
  auto channel = oneshot<int>();
  CHECK(std::move(channel.sender).send(7).has_value());
  step("send a second time");
  CHECK(death_of([&] { static_cast<void>(std::move(channel.sender).send(8)); }).asserted());
}
