// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2l: an event whose data is gone when the task is polled.
#include <testkit/catch.hpp>

#include <patina/async/fd.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/reactor.hpp>

#include <array>
#include <string_view>

using namespace testkit;

TEST_CASE("2l.16 A read that is woken in vain waits again, and is woken again", "[2l.16]") {
  for (const auto trigger : {patina::Trigger::edge, patina::Trigger::level}) {
    step(trigger == patina::Trigger::edge ? "read by edge" : "read by level");
    patina::EpollReactor reactor;
    const auto [left, right] = patina::socket_pair();
    patina::IoSource source(reactor, left.get(), trigger);
    const patina::FlagWaker flag;
    patina::Context context(flag.waker());
    std::array<char, 4> room{};
    auto reading = source.read(room);
    for (int round = 0; round < 3; ++round) {
      step("poll the read, and write a byte to the other end");
      REQUIRE_FALSE(reading.poll(context).is_ready());
      const int wakes_before = flag.wakes();
      REQUIRE(patina::write_some(right.get(), std::string_view("x")).has_value());
      reactor.look();
      REQUIRE(flag.wakes() > wakes_before);
      step("take the byte before the task is polled");
      REQUIRE(patina::read_some(left.get(), room).has_value());
    }
  }
}
