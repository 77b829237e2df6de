// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: requests of every kind, answers in every order, and news that is known in part.
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/print.hpp>

#include <algorithm>
#include <string>
#include <vector>

using namespace patina;
using namespace patina::cluster;
using mvcc::Timestamp;
using testkit::step;

namespace {

using Keys = std::vector<std::string>;

RegionMap two_regions() {
  RegionMap map;
  map.report({{GroupId{1}, {"", "h"}, Epoch{2}}, raft::NodeId{1}});
  map.report({{GroupId{2}, {"h", {}}, Epoch{2}}, raft::NodeId{2}});
  return map;
}

// The pieces of a request for a, b and m, which must be those of two regions.
template <class Asked>
std::vector<Asked> pieces_of(const Asked& request) {
  const Division division = divide(request, two_regions());
  REQUIRE(division.pieces.size() == 2);
  std::vector<Asked> pieces;
  for (const Piece& piece : division.pieces) pieces.push_back(std::get<Asked>(piece.request));
  CHECK(pieces[0].keys == Keys{"a", "b"});
  CHECK(pieces[1].keys == Keys{"m"});
  return pieces;
}

std::uint64_t asked_group(const mvcc::Request& request) {
  const Division division = divide(request, two_regions());
  REQUIRE(division.pieces.size() == 1);
  return division.pieces[0].route.region.group.value();
}

}  // namespace

TEST_CASE("5e.h01 A request of any kind goes to the regions of its keys, with all that it says",
          "[5e.h01]") {
  step("divide a Rollback, a Resolve and a Commit of a, b and m, over regions that meet at h");
  for (const auto& each : pieces_of(mvcc::Rollback{Timestamp{10}, {"a", "m", "b"}}))
    CHECK(each.start == Timestamp{10});
  for (const auto& each : pieces_of(mvcc::Resolve{Timestamp{10}, Timestamp{12}, {"a", "m", "b"}}))
    CHECK(each.commit == Timestamp{12});
  for (const auto& each : pieces_of(mvcc::Commit{Timestamp{10}, Timestamp{12}, {"a", "b", "m"}}))
    CHECK(each.commit == Timestamp{12});
  step("a request for one key is not changed");
  CHECK(asked_group(mvcc::Get{"m", Timestamp{10}, {}}) == 2);
  mvcc::CheckStatus check;
  check.primary = "a";
  CHECK(asked_group(check) == 1);
  CHECK(asked_group(mvcc::Heartbeat{"z", Timestamp{10}, 3000}) == 2);
}

TEST_CASE("5e.h02 The answer to a commit is the same in whatever order the regions answer",
          "[5e.h02]") {
  step("join one committed, two early and one rolled back piece in each order");
  using Outcome = mvcc::Commit::Outcome;
  std::vector<mvcc::Commit::Answer> answers = {{Outcome::committed, {}},
                                               {Outcome::too_early, Timestamp{20}},
                                               {Outcome::too_early, Timestamp{30}},
                                               {Outcome::rolled_back, {}}};
  std::vector<std::size_t> order = {0, 1, 2, 3};
  do {
    std::vector<mvcc::Answer> all, early;
    for (const std::size_t each : order) {
      all.emplace_back(answers[each]);
      if (each != 3) early.emplace_back(answers[each]);
    }
    REQUIRE(std::get<mvcc::Commit::Answer>(join(all)).outcome == Outcome::rolled_back);
    REQUIRE(std::get<mvcc::Commit::Answer>(join(early)) == answers[2]);
  } while (std::next_permutation(order.begin(), order.end()));
}

TEST_CASE("5e.h03 One new region is news, although the client knows better about another",
          "[5e.h03]") {
  step("an answer names two halves, and the client knows a newer version of the second");
  RegionMap map = two_regions();
  const Route asked = *map.find("m");
  const Region newest{GroupId{9}, {"p", "t"}, Epoch{5}};
  map.report({newest, raft::NodeId{3}});
  Trouble split;
  split.kind = Trouble::Kind::epoch_changed;
  split.regions = {{GroupId{2}, {"h", "p"}, Epoch{3}}, {GroupId{9}, {"p", {}}, Epoch{3}}};
  CHECK(react(split, asked, map) == Next::ask_again);
  REQUIRE(map.find("m") != nullptr);
  CHECK(map.find("m")->region == split.regions[0]);
  REQUIRE(map.find("q") != nullptr);
  CHECK(map.find("q")->region == newest);
}

TEST_CASE("5e.h04 A piece of a prewrite says all that the whole one says", "[5e.h04]") {
  step("divide an async, pessimistic Prewrite over two regions");
  using mvcc::LockKind;
  mvcc::Prewrite whole{Timestamp{10}, "a", {}, 3000};
  whole.mutations = {
      {LockKind::put, "a", "1"}, {LockKind::erase, "m", ""}, {LockKind::put, "z", "2"}};
  whole.secondaries = Keys{"m", "z"};
  whole.max_commit = Timestamp{40};
  whole.for_update = Timestamp{20};
  const Division division = divide(whole, two_regions());
  REQUIRE(division.pieces.size() == 2);
  std::vector<mvcc::Mutation> mutations;
  for (const Piece& each : division.pieces) {
    const auto& piece = std::get<mvcc::Prewrite>(each.request);
    mutations.insert(mutations.end(), piece.mutations.begin(), piece.mutations.end());
    CHECK(piece.start == whole.start);
    CHECK(piece.primary == whole.primary);
    CHECK(piece.ttl_ms == whole.ttl_ms);
    CHECK(piece.secondaries == whole.secondaries);
    CHECK(piece.max_commit == whole.max_commit);
    CHECK(piece.for_update == whole.for_update);
  }
  CHECK(mutations == whole.mutations);
}
