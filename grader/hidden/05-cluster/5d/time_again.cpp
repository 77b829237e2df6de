// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: numbers at their limits, many leaders, and a map with gaps.
#include <patina/base/random.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/cluster/timestamp_window.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <cstdint>
#include <limits>
#include <vector>

using namespace patina::cluster;
using patina::base::Random;
using patina::mvcc::make_timestamp;
using testkit::step;

namespace {

constexpr std::uint64_t noon = 1'700'000'000'000;

// Three replicas of the map group, each with a clock of its own, and the ends in their log.
class Oracles {
 public:
  explicit Oracles(std::uint64_t seed) : random_(Random::stream(seed, "oracles")) {}

  void go_on() {
    switch (random_.below(12)) {
      case 0:  // another node leads: it has applied the whole log
        leader_ = random_.below(3);
        return lead();
      case 1:  // a restart; the log is read again
        windows_[leader_] = {};
        for (const Timestamp end : log_) windows_[leader_].applied(end);
        return lead();
      case 2:  // somebody sets a clock
        clocks_[random_.below(3)] = noon + random_.below(7'200'000);
        return;
      case 3:  // an old leader's entry comes late
        log_.push_back(log_[random_.below(log_.size())]);
        return windows_[leader_].applied(log_.back());
      default:
        return give(1 + random_.below(100'000));
    }
  }

  std::uint64_t given = 0;

 private:
  void lead() {
    for (const Timestamp end : log_) windows_[leader_].applied(end);
    windows_[leader_].lead();
  }
  void give(std::uint64_t count) {
    TimestampWindow& window = windows_[leader_];
    const std::uint64_t now = clocks_[leader_] += random_.below(50);
    if (const auto end = window.next_end(now)) {
      log_.push_back(*end);
      window.applied(*end);
    }
    const auto first = window.take(count, now);
    if (!first) return;
    REQUIRE(*first > last_);
    last_ = *first + 2 * (count - 1);
    REQUIRE(last_ < window.end());
    ++given;
  }

  Random random_;
  TimestampWindow windows_[3];
  std::uint64_t clocks_[3] = {noon, noon + 60'000, noon - 60'000};
  std::vector<Timestamp> log_ = {make_timestamp(noon)};
  std::size_t leader_ = 0;
  Timestamp last_;
};

// The group of a route; 0: there is none.
std::uint64_t group_of(const Route* route) {
  return route == nullptr ? 0 : route->region.group.value();
}

}  // namespace

TEST_CASE("5d.h01 A window refuses any count that is too large, and still has its room",
          "[5d.h01]") {
  step("there is room for ten timestamps: ask for huge counts, for eleven, and then for ten");
  TimestampWindow window;
  window.applied(make_timestamp(noon));
  window.lead();
  window.applied(make_timestamp(noon) + 20);
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  for (const std::uint64_t count : {most, most / 2 + 1, most / 2, std::uint64_t{11}})
    CHECK_FALSE(window.take(count, noon).has_value());
  CHECK(window.take(10, noon) == make_timestamp(noon));
}

TEST_CASE("5d.h02 Timestamps ascend over fail-overs, restarts and clocks that jump", "[5d.h02]") {
  step("three replicas take turns as leaders, restart, and have their clocks set");
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Oracles oracles(seed);
    for (int i = 0; i < 500; ++i) oracles.go_on();
    CHECK(oracles.given > 100);
  }
}

TEST_CASE("5d.h03 A map with gaps names no region for the keys in them", "[5d.h03]") {
  step("the map has the regions [b, f) and [m, p)");
  RegionMap map;
  map.report({{GroupId{1}, {"b", "f"}, Epoch{2}}, {}});
  map.report({{GroupId{2}, {"m", "p"}, Epoch{2}}, {}});
  for (const char* const key : {"", "a", "f", "g", "p", "z"}) CHECK(group_of(map.find(key)) == 0);
  CHECK(group_of(map.find("b")) == 1);
  CHECK(group_of(map.find("o")) == 2);
  step("backward: f is the end of region 1, and the last key of all is in no region");
  CHECK(group_of(map.find_before("f")) == 1);
  CHECK(group_of(map.find_before("p")) == 2);
  for (const char* const key : {"", "a", "b", "g", "m", "z"})
    CHECK(group_of(map.find_before(key)) == 0);
}

TEST_CASE("5d.h04 A leader that was idle for an hour needs one new end", "[5d.h04]") {
  step("the clock is an hour past the end");
  TimestampWindow window;
  window.applied(make_timestamp(noon));
  window.lead();
  window.applied(make_timestamp(noon + 3000));
  constexpr std::uint64_t later = noon + 3'600'000;
  const auto end = window.next_end(later);
  REQUIRE(end.has_value());
  window.applied(*end);
  CHECK(window.take(1, later) == make_timestamp(later));
  CHECK_FALSE(window.next_end(later).has_value());
}
