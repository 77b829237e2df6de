// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: lookups in a region map with gaps and adjacent regions, and which entries a report changes.
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_map.hpp>

#include <cstdint>
#include <string>
#include <utility>

using namespace patina::cluster;
using testkit::step;
using testkit::cluster::NotedRegionMap;

namespace {

Route reported(std::uint64_t group, KeyRange keys, std::uint64_t epoch, std::uint64_t leader = 0) {
  return {{GroupId{group}, std::move(keys), Epoch{epoch}}, NodeId{leader}};
}

std::string group_in(const Route* route) {
  return route == nullptr ? "unknown" : "group " + to_string(route->region.group);
}

// Returns the map as a text such as "1[c,g) led by 2; 2[g,)".
std::string listed(const NotedRegionMap& map) {
  std::string text;
  for (const Route& each : map.routes()) {
    text += (text.empty() ? "" : "; ") + to_string(each.region.group) + "[" +
            each.region.keys.begin + "," + each.region.keys.end.value_or("") + ")";
    if (each.leader != patina::raft::no_node) text += " led by " + to_string(each.leader);
  }
  return text;
}

// A map with groups 1 to 3 in epoch 5. It has gaps before c, from k to m, and from t on.
NotedRegionMap with_gaps() {
  NotedRegionMap map;
  map.report(reported(1, {"c", "g"}, 5));
  map.report(reported(2, {"g", "k"}, 5));
  map.report(reported(3, {"m", "t"}, 5));
  return map;
}

}  // namespace

TEST_CASE("5d.22 find knows no region for a key in a gap of the map", "[5d.22]") {
  step("the map is empty");
  CHECK(group_in(RegionMap().find("a")) == "unknown");
  const NotedRegionMap map = with_gaps();
  step("the map has [c, g), [g, k) and [m, t): look before the first region");
  CHECK(group_in(map.find("a")) == "unknown");
  step("look at the end of a region, which it does not hold");
  CHECK(group_in(map.find("k")) == "unknown");
  CHECK(group_in(map.find("t")) == "unknown");
}

TEST_CASE("5d.23 find_before names a region only if it reaches up to the key", "[5d.23]") {
  NotedRegionMap map = with_gaps();
  step("the map has [c, g), [g, k) and [m, t): look inside of a region, and at its end");
  CHECK(group_in(map.find_before("h")) == "group 2");
  CHECK(group_in(map.find_before("k")) == "group 2");
  step("the keys just before c, l and m are in gaps");
  CHECK(group_in(map.find_before("c")) == "unknown");
  CHECK(group_in(map.find_before("l")) == "unknown");
  CHECK(group_in(map.find_before("m")) == "unknown");
  step("the empty key asks for the last key of all, and the last region ends at t");
  CHECK(group_in(map.find_before("")) == "unknown");
  step("a region without an end reaches up to any key");
  map.report(reported(4, {"t", {}}, 5));
  CHECK(group_in(map.find_before("z")) == "group 4");
}

TEST_CASE("5d.24 A report replaces every region that it overlaps, and no neighbour", "[5d.24]") {
  NotedRegionMap map = with_gaps();
  step("the map has [c, g), [g, k) and [m, t) in epoch 5; [h, n) of epoch 6 overlaps two of them");
  CHECK(map.report(reported(7, {"h", "n"}, 6)));
  CHECK(listed(map) == "1[c,g); 7[h,n)");
  step("[g, h) of epoch 2 only touches its newer neighbours");
  CHECK(map.report(reported(8, {"g", "h"}, 2)));
  CHECK(listed(map) == "1[c,g); 8[g,h); 7[h,n)");
  step("an equal epoch is not old news, for the same region or for another one");
  CHECK(map.report(reported(1, {"c", "g"}, 5)));
  CHECK(map.report(reported(9, {"a", "d"}, 5)));
  CHECK(listed(map) == "9[a,d); 8[g,h); 7[h,n)");
}

TEST_CASE("5d.25 A route gets its leader neither from old news nor from another group", "[5d.25]") {
  NotedRegionMap map;
  map.report(reported(1, {"", "t"}, 2, 3));
  step("node 3 leads group 1 in epoch 2, and a report of epoch 1 names node 2");
  CHECK_FALSE(map.report(reported(1, {"", {}}, 1, 2)));
  CHECK(listed(map) == "1[,t) led by 3");
  step("group 2 takes some keys of group 1, and its report names no leader");
  map.report(reported(2, {"m", "t"}, 3));
  CHECK(listed(map) == "2[m,t)");
}

TEST_CASE("5d.26 forget removes the region of one group, and no other", "[5d.26]") {
  NotedRegionMap map = with_gaps();
  step("forget a group that is not in the map");
  map.forget(GroupId{9});
  CHECK(listed(map) == "1[c,g); 2[g,k); 3[m,t)");
  step("forget group 2");
  map.forget(GroupId{2});
  CHECK(listed(map) == "1[c,g); 3[m,t)");
  step("its epoch is forgotten too, so an older report counts");
  CHECK(map.report(reported(2, {"g", "m"}, 4)));
}
