// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: random sequences of calls on a TimestampWindow that starts on a follower. The window's end is
// the high-water mark that the timestamp oracle persists.
#include <patina/cluster/timestamp_window.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/reach.hpp>

using namespace patina::cluster;
using namespace testkit;
using patina::mvcc::make_timestamp;

// Measures which operations the test runs in which kinds of state. The two pairs cannot occur,
// because only a leader hands out timestamps and proposes a new end.
static const Reach reach("5d window", {"lead", "applied", "take", "next_end", "end"},
                         {{"take", "has never led"}, {"next_end", "has never led"}});

struct WindowModel {
  static constexpr std::uint64_t room = make_timestamp(TimestampWindow::room_ms).value();

  TimestampWindow window;
  Timestamp end;
  Timestamp unused;  // the lowest timestamp that this leader may still hand out
  std::uint64_t now_ms;
  int times_led = 0;
  bool has_given = false;    // take() has succeeded since lead()
  bool was_refused = false;  // the last take() was refused

  explicit WindowModel(Dice& dice) : now_ms(draw_number(dice) % (1ULL << 42)) {}

  Timestamp first() const { return std::max(unused, make_timestamp(now_ms)); }
  std::uint64_t left() const { return std::max(end, first()) - first(); }

  Kinds kinds() const {
    const Timestamp clock = make_timestamp(now_ms);
    return {{"has never led", times_led == 0},
            {"has led once", times_led == 1},
            {"has led again", times_led > 1},
            {"has given timestamps", has_given},
            {"has refused timestamps", was_refused},
            {"no end in the log", end == Timestamp{}},
            {"no room", left() == 0},
            {"less than half of the room", left() > 0 && left() < room / 2},
            {"exactly half of the room", left() == room / 2},
            {"more than half of the room", left() > room / 2},
            {"the clock is behind the timestamps", clock < unused},
            {"the clock is ahead of the timestamps", clock > unused && clock < end},
            {"the clock is past the end", clock > end}};
  }

  void take(Dice& dice) {
    if (times_led == 0) lead(dice);
    const std::uint64_t edge = std::max<std::uint64_t>(left() / 2, 2) - 1 + dice.below(3);
    const std::array<std::uint64_t, 4> large = {edge, draw_number(dice) + 1, -1ULL, room / 4};
    const std::uint64_t count = dice.one_in(6) ? large[dice.below(4)] : 1 + dice.size(200'000);
    step(numbered("take ", count) + numbered(" at ms ", now_ms));
    reach.count("take", *this);
    const auto taken = window.take(count, now_ms);
    const RuleScope scope(count <= left() / 2 ? "time.forward" : "time.end");
    REQUIRE(taken.has_value() == (count <= left() / 2));
    was_refused = !taken;
    if (!taken) return;
    REQUIRE(*taken == first());
    unused = *taken + 2 * count;
    has_given = true;
  }

  void apply(Dice& dice) {
    const std::array ends = {first() + room,
                             first() + room / 2 - 2,
                             Timestamp{end.value() / 4 * 2},
                             first() + (2ULL << dice.below(48)),
                             end,
                             first()};
    const Timestamp base = ends[dice.below(6)];
    const Timestamp applied = base + 2 * dice.below(3);
    step(numbered("apply the end ", applied.value()));
    reach.count("applied", *this);
    window.applied(applied);
    end = std::max(end, applied);
  }

  void lead(Dice&) {
    step("lead");
    reach.count("lead", *this);
    window.lead();
    unused = end;
    has_given = false;
    ++times_led;
  }

  void tick(Dice& dice) {
    const std::uint64_t jump = dice.size(dice.one_in(4) ? 1U << 30 : 3000);
    if (dice.one_in(3)) now_ms = patina::mvcc::milliseconds_of(dice.one_in(2) ? end : unused);
    now_ms = dice.one_in(2) ? now_ms + jump : now_ms - std::min(now_ms, jump);
    step(numbered("the clock shows ms ", now_ms));
  }

  void compare() {
    reach.count("end", *this);
    REQUIRE(window.end() == end);
    if (times_led == 0) return;
    const RuleScope scope("time.room");
    reach.count("next_end", *this);
    const auto next_end = window.next_end(now_ms);
    if (left() != room / 2) REQUIRE(next_end.has_value() == (left() < room / 2));
    if (!next_end) return;
    REQUIRE(*next_end >= first() + room);
    check_successor(*next_end);
  }

  // The contract: "Timestamps are even", also those of a leader that begins at a proposed end.
  static void check_successor(Timestamp proposed) {
    TimestampWindow successor;
    successor.applied(proposed);
    successor.lead();
    successor.applied(proposed + room);
    const Timestamp taken = successor.take(1, 0).value_or(Timestamp{});
    check(taken.value() % 2 == 0, "time.forward",
          "a new leader that begins at the result of next_end() gives even timestamps");
  }
};

TEST_CASE("5d.27 In any sequence, a window gives its next timestamps if they fit", "[5d.27]") {
  using Draw = WindowModel;
  check_sequences<Draw>({&Draw::take, &Draw::apply, &Draw::tick, &Draw::lead}, 20'000,
                        Shrink::numbers);
}
