// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 5d in this file. Give each test a unique title and a unique tag, such as
// [5d.my7] or [5d.my-idea].
//
// TimestampWindow and RegionMap have no clock or Raft log of their own. The test passes in the
// time, in milliseconds, and calls applied() to simulate that a log entry has been applied. So a
// test can make the clock jump back, or apply an entry late.
#include <testkit/catch.hpp>

#include <patina/cluster/region_map.hpp>
#include <patina/cluster/timestamp_window.hpp>

using namespace patina::cluster;
using testkit::step;

TEST_CASE("A leader gives timestamps only after its log has made room", "[5d.my1]") {
  TimestampWindow window;
  window.lead();
  CHECK_FALSE(window.take(1, 5000).has_value());
  step("the log moves the end");
  const auto end = window.next_end(5000);
  REQUIRE(end.has_value());
  window.applied(*end);
  CHECK(window.take(1, 5000).has_value());
}

TEST_CASE("The map finds a region by one of its keys", "[5d.my2]") {
  RegionMap map;
  map.report({{GroupId{3}, {"f", "p"}, Epoch{4}}, patina::raft::NodeId{1}});
  CHECK(map.find("g") != nullptr);
  CHECK(map.find("p") == nullptr);
}
