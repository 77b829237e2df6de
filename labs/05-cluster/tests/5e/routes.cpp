// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: requests for many regions, and what a client learns from a node that can't answer.
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_routes.hpp>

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

// Region 1 up to h, region 2 up to p, region 3 the rest; node 1 leads all.
RegionMap three_regions() {
  RegionMap map;
  map.report({{GroupId{1}, {"", "h"}, Epoch{2}}, raft::NodeId{1}});
  map.report({{GroupId{2}, {"h", "p"}, Epoch{3}}, raft::NodeId{1}});
  map.report({{GroupId{3}, {"p", {}}, Epoch{3}}, raft::NodeId{1}});
  return map;
}

mvcc::Prewrite prewrite(const std::vector<std::string>& keys) {
  mvcc::Prewrite request{Timestamp{10}, keys.front(), {}, 3000, true};
  for (const std::string& key : keys)
    request.mutations.push_back({mvcc::LockKind::put, key, "v" + key});
  return request;
}

std::string keys_of(const Piece& piece) {
  std::string text = to_string(piece.route.region.group) + ":";
  if (const auto* asked = std::get_if<mvcc::Prewrite>(&piece.request))
    for (const mvcc::Mutation& each : asked->mutations) text += each.key;
  if (const auto* asked = std::get_if<mvcc::Commit>(&piece.request))
    for (const std::string& key : asked->keys) text += key;
  return text;
}

template <class Answer>
Answer joined(std::vector<Answer> answers) {
  std::vector<mvcc::Answer> all;
  for (Answer& each : answers) all.emplace_back(std::move(each));
  return std::get<Answer>(join(std::move(all)));
}

Trouble trouble(Trouble::Kind kind) {
  Trouble trouble;
  trouble.kind = kind;
  return trouble;
}

TEST_CASE("5e.01 Each region is asked for the keys that it holds", "[5e.01]") {
  step("divide a Prewrite of z, a, k and b over regions that meet at h and p");
  const Division division = divide(prewrite({"z", "a", "k", "b"}), three_regions());
  REQUIRE(division.pieces.size() == 3);
  CHECK(keys_of(division.pieces[0]) == "3:z");
  CHECK(keys_of(division.pieces[1]) == "1:ab");
  CHECK(keys_of(division.pieces[2]) == "2:k");
  step("the rest of the request is the same in each piece");
  const auto& piece = std::get<mvcc::Prewrite>(division.pieces[1].request);
  CHECK(piece.primary == "z");
  CHECK(piece.start == Timestamp{10});
  CHECK(piece.mutations[0].value == "va");
}

TEST_CASE("5e.02 A request that was divided is not whole, and one that was not still is",
          "[5e.02]") {
  step("divide a whole Prewrite whose keys are in two regions, and one whose keys are in one");
  for (const Piece& piece : divide(prewrite({"a", "z"}), three_regions()).pieces)
    CHECK_FALSE(std::get<mvcc::Prewrite>(piece.request).is_whole);
  const Division alone = divide(prewrite({"a", "b"}), three_regions());
  REQUIRE(alone.pieces.size() == 1);
  CHECK(std::get<mvcc::Prewrite>(alone.pieces[0].request).is_whole);
}

TEST_CASE("5e.03 A key whose region is unknown is named, and nobody is asked", "[5e.03]") {
  step("the map has a gap from h to p; divide a Commit of a and k");
  RegionMap map = three_regions();
  map.forget(GroupId{2});
  const Division division = divide(mvcc::Commit{Timestamp{1}, Timestamp{3}, {"a", "k"}}, map);
  CHECK(division.pieces.empty());
  CHECK(division.unknown == "k");
}

TEST_CASE("5e.04 Locks of all pieces are told, and a conflict in one is a conflict of all",
          "[5e.04]") {
  step("join four answers of a Prewrite: two have a blocker each, and one has a conflict");
  mvcc::Prewrite::Answer locked, conflicting, clear;
  locked.blockers = {{"a", {}}};
  conflicting.conflict = mvcc::Prewrite::Conflict{"k", Timestamp{12}, Timestamp{14}};
  const auto all = joined<mvcc::Prewrite::Answer>({clear, locked, conflicting, locked});
  CHECK(all.blockers.size() == 2);
  CHECK(all.conflict == conflicting.conflict);
  CHECK_FALSE(all.committed.has_value());
}

TEST_CASE("5e.05 A commit counts only where every piece was committed", "[5e.05]") {
  step("join answers of a Commit that are committed (done), too early, or rolled back (gone)");
  using Outcome = mvcc::Commit::Outcome;
  const mvcc::Commit::Answer done{Outcome::committed, {}}, gone{Outcome::rolled_back, {}};
  const mvcc::Commit::Answer early{Outcome::too_early, Timestamp{20}};
  const mvcc::Commit::Answer earlier{Outcome::too_early, Timestamp{30}};
  CHECK(joined<mvcc::Commit::Answer>({done, done}).outcome == Outcome::committed);
  CHECK(joined<mvcc::Commit::Answer>({done, early, done}).outcome == Outcome::too_early);
  CHECK(joined<mvcc::Commit::Answer>({early, earlier}).min_commit == Timestamp{30});
  CHECK(joined<mvcc::Commit::Answer>({gone, early, done}).outcome == Outcome::rolled_back);
  CHECK(joined<mvcc::Commit::Answer>({early, gone, done}).outcome == Outcome::rolled_back);
}

TEST_CASE("5e.06 A node that does not lead names the leader, and that one is asked at once",
          "[5e.06]") {
  step("node 1 answers not_leader, and names node 2");
  RegionMap map = three_regions();
  Trouble wrong = trouble(Trouble::Kind::not_leader);
  wrong.leader = raft::NodeId{2};
  const Route asked = *map.find("k");
  CHECK(react(wrong, asked, map) == Next::ask_again);
  REQUIRE(map.find("k") != nullptr);
  const Route learnt = *map.find("k");
  CHECK(learnt.leader == raft::NodeId{2});
  step("during an election nobody knows one: the client waits, and forgets the old leader");
  wrong.leader = raft::no_node;
  CHECK(react(wrong, learnt, map) == Next::pause);
  REQUIRE(map.find("k") != nullptr);
  CHECK(map.find("k")->leader == raft::no_node);
}

TEST_CASE("5e.07 A client learns of a split from the node that refuses its old route", "[5e.07]") {
  step("the node answers epoch_changed, with the halves [h, k) and [k, p) in epoch 4");
  RegionMap map = three_regions();
  Trouble split = trouble(Trouble::Kind::epoch_changed);
  split.regions = {{GroupId{2}, {"h", "k"}, Epoch{4}}, {GroupId{9}, {"k", "p"}, Epoch{4}}};
  const Route asked = *map.find("m");
  CHECK(react(split, asked, map) == Next::ask_again);
  REQUIRE(map.find("m") != nullptr);
  CHECK(map.find("m")->region.group == GroupId{9});
}

TEST_CASE("5e.08 A node that is behind its client teaches it nothing, and the client waits",
          "[5e.08]") {
  step("the client has asked in epoch 3, and the epoch_changed names a region of epoch 2");
  RegionMap map = three_regions();
  Trouble old = trouble(Trouble::Kind::epoch_changed);
  old.regions = {{GroupId{2}, {"h", {}}, Epoch{2}}};
  const Route asked = *map.find("m");
  CHECK(react(old, asked, map) == Next::pause);
  REQUIRE(map.find("m") != nullptr);
  CHECK(map.find("m")->region == asked.region);
  REQUIRE(map.find("z") != nullptr);
  CHECK(map.find("z")->region.group == GroupId{3});
}

TEST_CASE("5e.09 A region that is not where the map says is looked up anew", "[5e.09]") {
  step("the node answers unknown_region for the region of m");
  RegionMap map = three_regions();
  const Route asked = *map.find("m");
  CHECK(react(trouble(Trouble::Kind::unknown_region), asked, map) == Next::pause);
  CHECK(map.find("m") == nullptr);
  CHECK(map.find("a") != nullptr);
}

TEST_CASE(
    "5e.10 A client waits for a node that is not ready, and gives up where waiting is useless",
    "[5e.10]") {
  step("the node answers not_ready, overloaded, lost, and failed");
  RegionMap map = three_regions();
  const Route asked = *map.find("m");
  for (const auto kind : {Trouble::Kind::not_ready, Trouble::Kind::overloaded, Trouble::Kind::lost})
    CHECK(react(trouble(kind), asked, map) == Next::pause);
  CHECK(react(trouble(Trouble::Kind::failed), asked, map) == Next::give_up);
  step("the route stays");
  REQUIRE(map.find("m") != nullptr);
  CHECK(map.find("m")->leader == raft::NodeId{1});
}

}  // namespace
