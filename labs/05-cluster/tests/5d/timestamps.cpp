// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: timestamps that never go back, and the map of regions.
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_map.hpp>
#include <testkit/cluster/noted_window.hpp>
#include <testkit/rule.hpp>

#include <string>
#include <vector>

using namespace patina::cluster;
using patina::mvcc::make_timestamp;
using patina::raft::NodeId;
using testkit::step;
using testkit::cluster::NotedRegionMap;
using testkit::cluster::NotedWindow;

namespace {

constexpr std::uint64_t noon = 1'700'000'000'000;

// A leader whose log says that the end is at `ms`.
NotedWindow leader_at(std::uint64_t ms) {
  NotedWindow window;
  window.applied(make_timestamp(ms));
  window.lead();
  return window;
}

Route route(std::uint64_t group, const char* begin, const char* end, std::uint64_t epoch,
            std::uint64_t leader = 0) {
  Region region{GroupId{group}, {begin, {}}, Epoch{epoch}};
  if (end != nullptr) region.keys.end = end;
  return {region, NodeId{leader}};
}

// The group that holds the key; 0: unknown.
std::uint64_t holder(const NotedRegionMap& map, const char* key) {
  const Route* const found = map.find(key);
  return found == nullptr ? 0 : found->region.group.value();
}

}  // namespace

TEST_CASE("5d.01 A leader gives nothing before its log has moved the end", "[5d.01]") {
  step("a new leader begins at the end in its log, so it has no room");
  NotedWindow window = leader_at(noon);
  CHECK_FALSE(window.take(1, noon - 500).has_value());
  testkit::step_about("time.room",
                      "it asks where the end should be, while its clock is 500 ms behind");
  const auto end = window.next_end(noon - 500);
  REQUIRE(end.has_value());
  step("the entry is applied");
  window.applied(*end);
  const auto first = window.take(1, noon - 500);
  REQUIRE(first.has_value());
  CHECK(*first >= make_timestamp(noon));
}

TEST_CASE("5d.02 Timestamps are even, ascend, and follow the time of day", "[5d.02]") {
  step("take two timestamps in one millisecond, and one 10 ms later");
  NotedWindow window = leader_at(noon);
  window.applied(make_timestamp(noon + 3000));
  const auto first = window.take(1, noon + 10);
  const auto second = window.take(1, noon + 10);
  const auto later = window.take(1, noon + 20);
  REQUIRE((first && second && later));
  CHECK(*first == make_timestamp(noon + 10));
  CHECK(*second == *first + 2);
  CHECK(*later == make_timestamp(noon + 20));
}

TEST_CASE("5d.03 Timestamps for many clients are given to nobody else", "[5d.03]") {
  step("take a hundred timestamps, and then one");
  NotedWindow window = leader_at(noon);
  window.applied(make_timestamp(noon + 3000));
  const auto many = window.take(100, noon);
  const auto next = window.take(1, noon);
  REQUIRE((many && next));
  CHECK(*next >= *many + 200);
}

TEST_CASE("5d.04 A clock that goes back does not take timestamps back", "[5d.04]") {
  step("take a timestamp, set the clock back by a minute, and take another");
  NotedWindow window = leader_at(noon);
  window.applied(make_timestamp(noon + 3000));
  const auto before = window.take(1, noon + 1000);
  const auto after = window.take(1, noon - 60'000);
  REQUIRE((before && after));
  CHECK(*after > *before);
}

TEST_CASE("5d.05 No timestamp is given at or after the end", "[5d.05]") {
  step("there is room for five timestamps: ask for six, for five, and for one more");
  NotedWindow window = leader_at(noon);
  window.applied(make_timestamp(noon) + 10);
  CHECK_FALSE(window.take(6, noon).has_value());
  CHECK(window.take(5, noon) == make_timestamp(noon));
  CHECK_FALSE(window.take(1, noon).has_value());
  step("the time of day is past the end");
  CHECK_FALSE(window.take(1, noon + 1).has_value());
}

TEST_CASE("5d.06 A new leader begins after all that the old one can still give (pd #4884)",
          "[5d.06]") {
  NotedWindow old_leader = leader_at(noon);
  old_leader.applied(make_timestamp(noon + 3000));
  step("the new leader has applied the same entry, and its clock is slow");
  NotedWindow new_leader = leader_at(noon + 3000);
  new_leader.applied(make_timestamp(noon + 6000));
  const auto fresh = new_leader.take(1, noon);
  step("the old one does not know yet, and gives all that it has");
  auto last = old_leader.take(1, noon);
  for (int i = 0; i < 10'000; ++i)  // its room is used up after 7864 of these
    if (const auto next = old_leader.take(50'000, noon)) last = next;
  REQUIRE((fresh && last));
  CHECK(*fresh > *last);
}

TEST_CASE("5d.07 The end is moved before it is reached, and never back", "[5d.07]") {
  NotedWindow window = leader_at(noon);
  window.applied(make_timestamp(noon + 3000));
  testkit::step_about("time.room", "2000 ms are left below the end, and then only 1000");
  CHECK_FALSE(window.next_end(noon + 1000).has_value());
  const auto end = window.next_end(noon + 2000);
  REQUIRE(end.has_value());
  CHECK(*end > window.end());
  step("an entry of an older leader is applied late");
  window.applied(make_timestamp(noon + 1));
  CHECK(window.end() == make_timestamp(noon + 3000));
}

TEST_CASE("5d.08 The map finds the region that holds a key", "[5d.08]") {
  step("region 1 has the keys before m, and region 2 the rest");
  NotedRegionMap map;
  map.report(route(1, "", "m", 2));
  map.report(route(2, "m", nullptr, 2));
  CHECK(holder(map, "") == 1);
  CHECK(holder(map, "lzz") == 1);
  CHECK(holder(map, "m") == 2);
  CHECK(holder(map, "zebra") == 2);
  step("backward: the region of the last key before m, and of the last key of all");
  REQUIRE((map.find_before("m") && map.find_before("")));
  CHECK(map.find_before("m")->region.group == GroupId{1});
  CHECK(map.find_before("")->region.group == GroupId{2});
}

TEST_CASE("5d.09 A newer region takes the place of all that it overlaps", "[5d.09]") {
  NotedRegionMap map;
  map.report(route(1, "", nullptr, 1));
  step("region 1 has split at m: its report comes first, and leaves a gap");
  CHECK(map.report(route(1, "", "m", 2)));
  REQUIRE(map.routes().size() == 1);
  CHECK(map.routes().front().region.keys.end == "m");
  testkit::step_about("map.lookup", "look for a key of region 1, and for one in the gap");
  CHECK(holder(map, "a") == 1);
  CHECK(holder(map, "z") == 0);
  step("the report of the new region closes the gap");
  CHECK(map.report(route(2, "m", nullptr, 2)));
  CHECK(holder(map, "z") == 2);
}

TEST_CASE("5d.10 A report that comes late changes nothing (tikv #3868)", "[5d.10]") {
  step("the map has the right half of a split, and then the whole region of epoch 1 is reported");
  NotedRegionMap map;
  map.report(route(2, "m", nullptr, 2));
  CHECK_FALSE(map.report(route(1, "", nullptr, 1)));
  CHECK(holder(map, "z") == 2);
  CHECK(holder(map, "a") == 0);
}

TEST_CASE("5d.11 The last report says who leads, and one without a leader makes nobody forget",
          "[5d.11]") {
  step("two reports of the same region name node 3, and then node 2");
  NotedRegionMap map;
  map.report(route(1, "", nullptr, 1, 3));
  map.report(route(1, "", nullptr, 1, 2));
  REQUIRE(map.find("k") != nullptr);
  CHECK(map.find("k")->leader == NodeId{2});
  step("a third report names no leader");
  map.report(route(1, "", nullptr, 1));
  REQUIRE(map.find("k") != nullptr);
  CHECK(map.find("k")->leader == NodeId{2});
  testkit::step_about("map.lookup", "what was wrong is forgotten");
  map.forget(GroupId{1});
  CHECK(map.find("k") == nullptr);
}
