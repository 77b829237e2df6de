// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: how many timestamps a leader has left below its end (the persisted high-water mark), and
// which timestamp it hands out next.
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_window.hpp>

#include <cstdint>
#include <optional>
#include <string>

using patina::cluster::Timestamp;
using patina::mvcc::make_timestamp;
using testkit::step;
using testkit::cluster::NotedWindow;

namespace {

constexpr std::uint64_t per_ms = 1 << 17;  // timestamps in a millisecond

// The window of a node that became leader at 10000 ms. Its end is at 13000 ms.
NotedWindow fresh_leader() {
  NotedWindow window;
  window.applied(make_timestamp(10'000));
  window.lead();
  window.applied(make_timestamp(13'000));
  return window;
}

// Formats a timestamp as a text such as "10000 ms + 4".
std::string moment(std::optional<Timestamp> timestamp) {
  if (!timestamp) return "nothing";
  const std::uint64_t ms = patina::mvcc::milliseconds_of(*timestamp);
  return std::to_string(ms) + " ms + " + std::to_string(*timestamp - make_timestamp(ms));
}

// The new end that the leader proposes, in milliseconds, or 0 if it proposes none.
std::uint64_t next_end_ms(const NotedWindow& window, std::uint64_t now_ms) {
  return patina::mvcc::milliseconds_of(window.next_end(now_ms).value_or(Timestamp{}));
}

}  // namespace

TEST_CASE("5d.17 A leader asks for a new end when less than half of room_ms is left", "[5d.17]") {
  const NotedWindow window = fresh_leader();
  step("1501 of 3000 ms are left");
  CHECK(moment(window.next_end(11'499)) == "nothing");
  step("1499 ms are left");
  CHECK(moment(window.next_end(11'501)) != "nothing");
}

TEST_CASE("5d.18 A new end leaves room for room_ms, also if the clock is past the old end",
          "[5d.18]") {
  const NotedWindow window = fresh_leader();
  step("the end is at 13000 ms, and the clock at 12000");
  CHECK(next_end_ms(window, 12'000) >= 15'000);
  step("the leader was idle, and the clock is at 50000");
  CHECK(next_end_ms(window, 50'000) >= 53'000);
}

TEST_CASE("5d.19 Room counts from the next timestamp, if that is ahead of the clock", "[5d.19]") {
  NotedWindow window = fresh_leader();
  step("the clock stands at 10000 ms, and clients take the timestamps up to 12000 ms");
  REQUIRE(moment(window.take(2000 * per_ms, 10'000)) == "10000 ms + 0");
  step("1000 ms are left below the end, so it moves to 3000 ms after the next timestamp");
  CHECK(next_end_ms(window, 10'000) >= 15'000);
}

TEST_CASE("5d.20 A count that is too large is refused, and uses up no timestamps", "[5d.20]") {
  NotedWindow window = fresh_leader();
  step("a client asks for one timestamp more than there is room for");
  CHECK(moment(window.take(3000 * per_ms + 1, 10'000)) == "nothing");
  step("a client asks for 2^63 + 3 timestamps: twice this number overflows to 6");
  CHECK(moment(window.take((std::uint64_t{1} << 63) + 3, 10'000)) == "nothing");
  step("all room is still there");
  CHECK(moment(window.take(3000 * per_ms, 10'000)) == "10000 ms + 0");
}

TEST_CASE("5d.21 Timestamps go on from the last one while the clock stands still or goes back",
          "[5d.21]") {
  NotedWindow window = fresh_leader();
  step("take five timestamps at 11000 ms, and then one more");
  CHECK(moment(window.take(5, 11'000)) == "11000 ms + 0");
  CHECK(moment(window.take(1, 11'000)) == "11000 ms + 10");
  step("the clock goes back to 10500 ms");
  CHECK(moment(window.take(1, 10'500)) == "11000 ms + 12");
  step("the log moves the end, which moves no timestamp");
  window.applied(make_timestamp(16'000));
  CHECK(moment(window.take(1, 10'500)) == "11000 ms + 14");
}
