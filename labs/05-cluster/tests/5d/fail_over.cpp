// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: leaders that change, clocks that are wrong, and reports in any order.
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_map.hpp>
#include <testkit/cluster/noted_window.hpp>

#include <algorithm>
#include <string>
#include <vector>

using namespace patina::cluster;
using patina::mvcc::make_timestamp;
using testkit::step;
using testkit::cluster::NotedRegionMap;
using testkit::cluster::NotedWindow;
using NodeId = patina::raft::NodeId;

namespace {

constexpr std::uint64_t noon = 1'700'000'000'000;

// Leads, and has room for three seconds from noon on.
NotedWindow leader_at_noon() {
  NotedWindow window;
  window.applied(make_timestamp(noon));
  window.lead();
  window.applied(make_timestamp(noon + 3000));
  return window;
}

Route route(std::uint64_t group, const char* begin, const char* end, std::uint64_t epoch) {
  Region region{GroupId{group}, {begin, {}}, Epoch{epoch}};
  if (end != nullptr) region.keys.end = end;
  return {region, NodeId{1}};
}

// "1[,g) 2[g,)": the groups of the map, and their ranges.
std::string told(const NotedRegionMap& map) {
  std::string text;
  for (const Route& each : map.routes())
    text += (text.empty() ? "" : " ") + to_string(each.region.group) + "[" +
            each.region.keys.begin + "," + each.region.keys.end.value_or("") + ")";
  return text;
}

bool has_overlap(const NotedRegionMap& map) {
  const std::vector<Route> all = map.routes();
  for (std::size_t i = 1; i < all.size(); ++i)
    if (all[i].region.keys.overlaps(all[i - 1].region.keys)) return true;
  return false;
}

}  // namespace

TEST_CASE("5d.12 A node that leads again begins after those that led meanwhile", "[5d.12]") {
  step("node 1 leads, and gives a timestamp");
  NotedWindow one = leader_at_noon();
  REQUIRE(one.take(1, noon).has_value());
  step("node 2 leads, and its entry moves the end for both");
  NotedWindow two;
  two.applied(make_timestamp(noon + 3000));
  two.lead();
  two.applied(make_timestamp(noon + 6000));
  one.applied(make_timestamp(noon + 6000));
  const auto meanwhile = two.take(1, noon);
  step("node 1 leads again");
  one.lead();
  one.applied(make_timestamp(noon + 9000));
  const auto again = one.take(1, noon);
  REQUIRE((meanwhile && again));
  CHECK(*again > *meanwhile);
}

TEST_CASE("5d.13 A leader whose clock is an hour slow moves the end all the same", "[5d.13]") {
  step("a new leader begins at noon by its log, and its clock says eleven");
  constexpr std::uint64_t slow = noon - 3'600'000;
  NotedWindow window;
  window.applied(make_timestamp(noon));
  window.lead();
  const auto end = window.next_end(slow);
  REQUIRE(end.has_value());
  CHECK(*end > make_timestamp(noon));
  window.applied(*end);
  CHECK(window.take(1, slow).has_value());
}

TEST_CASE("5d.14 A millisecond has room for any number of clients", "[5d.14]") {
  step("take 50,000 timestamps ten times in one millisecond");
  NotedWindow window = leader_at_noon();
  auto last = window.take(1, noon);
  for (int i = 0; i < 10; ++i) {
    const auto next = window.take(50'000, noon);
    REQUIRE((last && next));
    REQUIRE(*next > *last);
    last = *next + 2 * 49'999;
  }
}

TEST_CASE("5d.15 Old news removes nothing, although it overlaps an older region too", "[5d.15]") {
  step("a report of epoch 3 overlaps a region of epoch 2, and one of epoch 4");
  NotedRegionMap map;
  map.report(route(1, "", "g", 2));
  map.report(route(2, "g", nullptr, 4));
  CHECK_FALSE(map.report(route(3, "", nullptr, 3)));
  CHECK(told(map) == "1[,g) 2[g,)");
}

TEST_CASE("5d.16 Reports in any order make the same map (tikv #3868)", "[5d.16]") {
  step("region 1 splits at g, and then region 2 at p: five reports, in 120 orders");
  const std::vector<Route> reports = {route(1, "", nullptr, 1), route(1, "", "g", 2),
                                      route(2, "g", nullptr, 2), route(2, "g", "p", 3),
                                      route(3, "p", nullptr, 3)};
  std::vector<std::size_t> order = {0, 1, 2, 3, 4};
  do {
    NotedRegionMap map;
    for (const std::size_t each : order) {
      map.report(reports[each]);
      REQUIRE_FALSE(has_overlap(map));
    }
    REQUIRE(told(map) == "1[,g) 2[g,p) 3[p,)");
  } while (std::next_permutation(order.begin(), order.end()));
}
