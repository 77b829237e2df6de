// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 5e in this file. Give each test a unique title and a unique tag, such as
// [5e.my7] or [5e.my-idea].
//
// A RegionMap is the client's cache of routes. report() adds a route to it: a region, with its
// group, keys and epoch, and its leader. The task's functions do no I/O, so a test can call them
// with any map, and with any answer of a node.
#include <testkit/catch.hpp>

#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>

#include <variant>

using namespace patina::cluster;

TEST_CASE("A request for two regions is divided into two pieces", "[5e.my1]") {
  RegionMap map;
  map.report({{GroupId{1}, {"", "h"}, Epoch{2}}, patina::raft::NodeId{1}});
  map.report({{GroupId{2}, {"h", {}}, Epoch{2}}, patina::raft::NodeId{1}});
  testkit::step("divide the commit of the keys a, k and b");
  using patina::mvcc::Commit;
  using patina::mvcc::Timestamp;
  const Division division = divide(Commit{Timestamp{10}, Timestamp{20}, {"a", "k", "b"}}, map);
  REQUIRE(division.pieces.size() == 2);
  CHECK(division.pieces[1].route.region.group == GroupId{2});
  CHECK(std::get<Commit>(division.pieces[1].request).keys.size() == 1);
}
