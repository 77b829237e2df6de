// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h: what a select does, and what it leaves alone. One thread is enough to ask.
#include <testkit/catch.hpp>
#include <testkit/noted_call.hpp>

#include <patina/rendezvous.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <array>
#include <chrono>
#include <deque>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina;

static const auto long_ago = rt::clock::time_point{};
static const auto ignore = [](const auto&) {};

TEST_CASE("2h.02 A try without a buffer and without a partner gives its message back", "[2h.02]") {
  const auto [sender, receiver] = rendezvous<int>();
  step("try to send and to receive, alone");
  const auto refused = sender.try_send(7);
  REQUIRE(outcome(refused) == "full");
  CHECK(refused.error().message == 7);
  CHECK(outcome(receiver.try_recv()) == "empty");
  CHECK(outcome(sender.send_until(7, long_ago)) == "timeout");
  CHECK(outcome(receiver.recv_until(long_ago)) == "timeout");
  step("look at it");
  CHECK(sender.capacity() == 0);
  CHECK(receiver.len() == 0);
  CHECK(sender.is_full());
  CHECK(receiver.is_empty());
  step("try to send a unique_ptr, which a move would leave empty");
  auto boxes = rendezvous<std::unique_ptr<int>>();
  const auto full = boxes.sender.try_send(std::make_unique<int>(7));
  check(!full && full.error().message != nullptr, "a refused message comes back whole");
  const auto late = boxes.sender.send_until(std::make_unique<int>(7), long_ago);
  check(!late && late.error().message != nullptr, "a late message comes back whole");
  step("drop the receiver, and try again");
  { const auto gone = std::move(boxes.receiver); }
  const auto lost = boxes.sender.try_send(std::make_unique<int>(7));
  REQUIRE(outcome(lost) == "disconnected");
  check(lost.error().message != nullptr, "a message without a receiver comes back whole");
}

TEST_CASE("2h.06 If several cases are ready, select does one, and the others change nothing",
          "[2h.06]") {
  step("send 1 and 2 into one channel");
  const auto [into, from] = bounded<int>(4);
  const auto [other_into, other_from] = unbounded<int>();
  for (int i = 1; i <= 2; ++i) REQUIRE(outcome(into.send(i)) == "done");
  step("select_biased: case 0 receives from a channel with 1 and 2, case 1 sends 7 into room");
  int received = 0;
  auto sending = on_send(other_into, 7, ignore);
  const auto chosen = select_biased(
      on_recv(from, [&](const Result<int, Disconnected>& m) { received = m.value_or(-1); }),
      sending);
  CHECK(chosen == 0u);
  CHECK(received == 1);
  CHECK(from.len() == 1);
  CHECK(other_from.len() == 0);
  CHECK(sending.message() == 7);
  step("select_biased again, with the send as case 0");
  CHECK(select_biased(sending, on_recv(from, ignore)) == 0u);
  CHECK(from.len() == 1);
  CHECK(other_from.try_recv().value_or(-1) == 7);
}

TEST_CASE("2h.07 A select that does not wait takes what is ready, however late it is, or nothing",
          "[2h.07]") {
  const auto [into, from] = bounded<int>(1);
  const auto [sender, receiver] = rendezvous<int>();
  step("select while nothing is ready");
  CHECK_FALSE(try_select(on_recv(from, ignore), on_recv(receiver, ignore)).has_value());
  CHECK_FALSE(select_until(long_ago, on_recv(from, ignore), on_send(sender, 1, ignore)));
  CHECK_FALSE(select_for(std::chrono::seconds(-1), on_recv(receiver, ignore)).has_value());
  step("put a message there, and select although the time is over");
  REQUIRE(outcome(into.send(7)) == "done");
  int received = 0;
  const auto take = [&](const Result<int, Disconnected>& m) { received = m.value_or(-1); };
  CHECK(select_until(long_ago, on_recv(receiver, ignore), on_recv(from, take)) == 1u);
  CHECK(received == 7);
  CHECK_FALSE(try_select(on_recv(from, ignore)).has_value());
}

TEST_CASE("2h.08 select has no favourite among ready cases, and select_biased takes the first one",
          "[2h.08]") {
  step("fill two channels");
  const auto [into, from] = unbounded<int>();
  const auto [other_into, other_from] = unbounded<int>();
  for (int i = 0; i < 400; ++i) {
    REQUIRE(outcome(into.send(i)) == "done");
    REQUIRE(outcome(other_into.send(i)) == "done");
  }
  step("select 300 times, one channel being named twice");
  std::array<int, 3> counts{};
  for (int i = 0; i < 300; ++i)
    ++counts.at(select(on_recv(from, ignore), on_recv(other_from, ignore), on_recv(from, ignore)));
  note_parts("cases 0, 1 and 2 were taken ", counts[0], ", ", counts[1], " and ", counts[2],
             " times");
  CHECK(counts[0] >= 50);
  CHECK(counts[1] >= 50);
  CHECK(counts[2] >= 50);
  step("do it 50 times with a favourite");
  for (int i = 0; i < 50; ++i)
    CHECK(select_biased(on_recv(other_from, ignore), on_recv(from, ignore)) == 0u);
  step("call choose with 70 cases, of which 3 and 67 are ready, from each first case in turn");
  const auto idle = unbounded<int>();
  std::deque<RecvCase<int, std::remove_const_t<decltype(ignore)>>> many;
  std::vector<SelectCase*> all;
  for (int i = 0; i < 70; ++i)
    all.push_back(&many.emplace_back(i == 3 || i == 67 ? from : idle.receiver, ignore));
  for (std::size_t first = 0; first < 70; ++first) {
    REQUIRE(outcome(into.send(0)) == "done");
    const auto chosen = patina::choose(all, first, Patience::none());
    REQUIRE(chosen == (first > 3 && first <= 67 ? 67U : 3U));
    all[*chosen]->finish();
  }
}

TEST_CASE("2h.16 A case whose channel has lost its other side is ready, and its handler learns why",
          "[2h.16]") {
  for (const bool has_buffer : {true, false}) {
    step(has_buffer ? "with a buffer" : "without one");
    auto [sender, receiver] = has_buffer ? bounded<int>(1) : rendezvous<int>();
    auto [other_sender, other_receiver] = has_buffer ? bounded<int>(1) : rendezvous<int>();
    { const auto gone = std::move(sender); }
    { const auto gone = std::move(other_receiver); }
    std::string_view heard;
    CHECK(select(on_recv(receiver, [&](const auto& m) { heard = outcome(m); })) == 0u);
    CHECK(heard == "disconnected");
    int returned = 0;
    const auto take_back = [&](const Result<void, SendError<int>>& sent) {
      if (!sent) returned = sent.error().message;
    };
    CHECK(select(on_send(other_sender, 7, take_back)) == 0u);
    CHECK(returned == 7);
  }
}

TEST_CASE("2h.14 A channel of after() brings one message, one of never() none, and neither ends",
          "[2h.14]") {
  step("wait for no time at all");
  const auto before = rt::clock::now();
  const auto now = after(std::chrono::seconds(0));
  const auto message = now.recv();
  REQUIRE(outcome(message) == "done");
  CHECK((message->due >= before && message->due <= rt::clock::now()));
  CHECK(outcome(now.try_recv()) == "empty");
  step("wait for less than no time, and make a clock without a period");
  CHECK(outcome(after(std::chrono::seconds(-1)).try_recv()) == "done");
  CHECK(death_of([] { static_cast<void>(tick(std::chrono::seconds(0))); }).asserted());
  step("ask for a message that is due, with a deadline that is over");
  const std::chrono::seconds no_time(0);
  CHECK(outcome(after(no_time).recv_until(long_ago)) == "done");
  CHECK(outcome(after(no_time).recv_until(before)) == "done");
  CHECK(select_until(long_ago, on_recv(after(no_time), ignore)) == 0U);
  step("ask those whose time has not come");
  CHECK(outcome(after(std::chrono::years(1)).try_recv()) == "empty");
  CHECK(outcome(after(std::chrono::hours::max()).try_recv()) == "empty");
  CHECK(outcome(tick(std::chrono::years(1)).recv_until(long_ago)) == "timeout");
  CHECK(outcome(never<int>().try_recv()) == "empty");
  CHECK(outcome(never<int>().recv_until(long_ago)) == "timeout");
}

TEST_CASE("2h.20 A tick with the longest period never comes", "[2h.20]") {
  step("ask for it at once, by the clock's own longest duration and by hours");
  CHECK(outcome(tick(rt::clock::duration::max()).try_recv()) == "empty");
  CHECK(outcome(tick(std::chrono::hours::max()).try_recv()) == "empty");
}

TEST_CASE(
    "2h.22 A timed select, send or receive without a partner gives up at its deadline and not "
    "before",
    "[2h.22]") {
  const auto [sender, receiver] = rendezvous<int>();
  const auto soon = [] { return rt::clock::now() + std::chrono::milliseconds(2); };
  step("send for 2 ms, and then receive for 2 ms");
  auto deadline = soon();
  CHECK(outcome(sender.send_until(7, deadline)) == "timeout");
  check(rt::clock::now() >= deadline, "send_until gives up only at its deadline");
  deadline = soon();
  CHECK(outcome(receiver.recv_until(deadline)) == "timeout");
  check(rt::clock::now() >= deadline, "recv_until gives up only at its deadline");
  step("select to send and to receive on this channel, beside a clock that is due in a year");
  auto sending = on_send(sender, 7, ignore);
  const auto later = after(std::chrono::years(1));
  deadline = soon();
  CHECK(select_until(deadline, sending, on_recv(receiver, ignore), on_recv(later, ignore)) ==
        std::optional<std::size_t>());
  check(rt::clock::now() >= deadline, "select_until gives up only at its deadline");
  CHECK(sending.message() == 7);
  CHECK(outcome(receiver.try_recv()) == "empty");
}
