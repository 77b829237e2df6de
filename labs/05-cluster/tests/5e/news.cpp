// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: what is news to a client, and requests that are divided more than once.
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_routes.hpp>
#include <testkit/cluster/print.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace patina;
using namespace patina::cluster;
using mvcc::Timestamp;
using testkit::step;

namespace {

using testkit::noted_routes::divide;
using testkit::noted_routes::join;
using testkit::noted_routes::react;

const Region first{GroupId{1}, {"", "h"}, Epoch{2}};
const Region middle{GroupId{2}, {"h", "p"}, Epoch{3}};
const Region left_half{GroupId{2}, {"h", "k"}, Epoch{4}};
const Region right_half{GroupId{9}, {"k", "p"}, Epoch{4}};

// Node 1 leads both regions.
RegionMap two_regions() {
  RegionMap map;
  map.report({first, raft::NodeId{1}});
  map.report({middle, raft::NodeId{1}});
  return map;
}

Trouble changed(std::vector<Region> regions) {
  Trouble trouble;
  trouble.kind = Trouble::Kind::epoch_changed;
  trouble.regions = std::move(regions);
  return trouble;
}

TEST_CASE("5e.15 After a split the client asks the node that has told it so", "[5e.15]") {
  step("node 1 answers epoch_changed, with both halves of the region");
  RegionMap map = two_regions();
  const Route asked = *map.find("m");
  CHECK(react(changed({left_half, right_half}), asked, map) == Next::ask_again);
  step("a route without a leader would cost more questions");
  for (const char* const key : {"i", "m"}) {
    REQUIRE(map.find(key) != nullptr);
    CHECK(map.find(key)->region.epoch == Epoch{4});
    CHECK(map.find(key)->leader == raft::NodeId{1});
  }
}

TEST_CASE("5e.16 A node that tells what the client knows brings no news, and the client waits",
          "[5e.16]") {
  step("an epoch_changed names the region as it was asked for, and another one names none");
  RegionMap map = two_regions();
  const Route asked = *map.find("m");
  CHECK(react(changed({middle}), asked, map) == Next::pause);
  CHECK(react(changed({}), asked, map) == Next::pause);
  REQUIRE(map.find("m") != nullptr);
  CHECK(*map.find("m") == asked);
}

TEST_CASE("5e.17 A late answer about an old route takes nothing newer out of the map", "[5e.17]") {
  RegionMap map = two_regions();
  const Route asked = *map.find("i");
  step("two requests are under way, and the first answer tells of a split");
  react(changed({left_half, right_half}), asked, map);
  Trouble late;
  late.kind = Trouble::Kind::not_leader;
  late.leader = raft::NodeId{3};
  react(late, asked, map);
  REQUIRE(map.find("i") != nullptr);
  CHECK(map.find("i")->region == left_half);
  REQUIRE(map.find("m") != nullptr);
  CHECK(map.find("m")->region == right_half);
}

TEST_CASE("5e.18 A piece that is divided again does not become whole", "[5e.18]") {
  step("divide a whole Prewrite over two regions, and each piece again");
  const RegionMap map = two_regions();
  mvcc::Prewrite request{Timestamp{10}, "a", {}, 3000, true};
  for (const char* const key : {"a", "m"}) request.mutations.push_back({{}, key, "v"});
  for (const Piece& piece : divide(request, map).pieces) {
    const Division again = divide(piece.request, map);
    REQUIRE(again.pieces.size() == 1);
    CHECK_FALSE(std::get<mvcc::Prewrite>(again.pieces[0].request).is_whole);
  }
}

TEST_CASE("5e.19 A rollback that came too late for one region came too late for all", "[5e.19]") {
  step("join the answers of a Rollback, of which one says that it was committed at 12");
  const mvcc::Rollback::Answer gone{}, late{Timestamp{12}};
  for (const std::vector<mvcc::Answer>& answers :
       {std::vector<mvcc::Answer>{gone, late, gone}, std::vector<mvcc::Answer>{late, gone}})
    CHECK(std::get<mvcc::Rollback::Answer>(join(answers)) == late);
  CHECK(std::get<mvcc::Rollback::Answer>(join({gone, gone})) == gone);
}

}  // namespace
