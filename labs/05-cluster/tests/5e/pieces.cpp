// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: how each kind of request is divided by region, field by field, and how the answers are joined
// in any order.
#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_routes.hpp>
#include <testkit/cluster/print.hpp>

#include <string>
#include <variant>
#include <vector>

using namespace patina;
using namespace patina::cluster;
using mvcc::Timestamp;
using testkit::step;

namespace {

using testkit::noted_routes::divide;
using testkit::noted_routes::join;

using KeyList = std::vector<std::string>;

// Group 1 has [c, m) and is led by node 4; group 2 has the keys from m on, and is led by node 5.
RegionMap from_c_on() {
  RegionMap map;
  map.report({{GroupId{1}, {"c", "m"}, Epoch{2}}, raft::NodeId{4}});
  map.report({{GroupId{2}, {"m", {}}, Epoch{2}}, raft::NodeId{5}});
  return map;
}

// Divides `request`, and returns a text such as "group 1 at node 4: d e; group 2 at node 5: m".
std::string pieces_for(const mvcc::Request& request) {
  const Division division = divide(request, from_c_on());
  std::string text = division.unknown ? "unknown key " + *division.unknown : "";
  for (const Piece& piece : division.pieces) {
    text += (text.empty() ? "group " : "; group ") + to_string(piece.route.region.group) +
            " at node " + to_string(piece.route.leader);
    std::visit(
        [&text](const auto& asked) {
          if constexpr (requires { asked.keys; }) {
            text += ":";
            for (const std::string& key : asked.keys) text += " " + key;
          }
        },
        piece.request);
  }
  return text;
}

template <class Asked>
std::vector<Asked> requests_for(const Asked& request) {
  std::vector<Asked> requests;
  for (const Piece& piece : divide(request, from_c_on()).pieces)
    requests.push_back(std::get<Asked>(piece.request));
  REQUIRE_FALSE(requests.empty());
  return requests;
}

template <class Answer>
Answer join_of(const std::vector<Answer>& answers) {
  return std::get<Answer>(join({answers.begin(), answers.end()}));
}

TEST_CASE("5e.23 A Commit, a Rollback and a Resolve go to the regions of all their keys",
          "[5e.23]") {
  const KeyList keys = {"e", "x", "d", "n"};
  const std::string pieces = "group 1 at node 4: e d; group 2 at node 5: x n";
  step("a Commit of e, x, d and n: each piece has its route, and keeps the order of its keys");
  CHECK(pieces_for(mvcc::Commit{Timestamp{10}, Timestamp{12}, keys}) == pieces);
  step("a Rollback of the same keys");
  CHECK(pieces_for(mvcc::Rollback{Timestamp{10}, keys}) == pieces);
  step("a Resolve of the same keys");
  CHECK(pieces_for(mvcc::Resolve{Timestamp{10}, Timestamp{12}, keys}) == pieces);
  step("requests without keys go to no region");
  CHECK(pieces_for(mvcc::Commit{Timestamp{10}, Timestamp{12}, {}}).empty());
  CHECK(pieces_for(mvcc::Rollback{Timestamp{10}, {}}).empty());
  CHECK(pieces_for(mvcc::Resolve{Timestamp{10}, Timestamp{12}, {}}).empty());
}

TEST_CASE("5e.24 The key at which a region ends goes to the next region", "[5e.24]") {
  step("group 1 ends at m, and a key of group 1 comes first in the request");
  CHECK(pieces_for(mvcc::Commit{Timestamp{10}, Timestamp{12}, {"c", "m"}}) ==
        "group 1 at node 4: c; group 2 at node 5: m");
}

TEST_CASE("5e.25 A Get, a CheckStatus and a Heartbeat go to the region of their one key",
          "[5e.25]") {
  for (const std::string key : {"d", "x", "a"}) {
    const std::string route = key == "d" ? "group 1 at node 4" : "group 2 at node 5";
    const std::string expected = key == "a" ? "unknown key a" : route;
    step("a Get of " + key);
    CHECK(pieces_for(mvcc::Get{key, Timestamp{10}, {}}) == expected);
    step("a CheckStatus whose primary key is " + key);
    CHECK(pieces_for(mvcc::CheckStatus{key, Timestamp{10}, {}, {}}) == expected);
    step("a Heartbeat whose primary key is " + key);
    CHECK(pieces_for(mvcc::Heartbeat{key, Timestamp{10}, 3000}) == expected);
  }
}

TEST_CASE("5e.26 Each piece of a Prewrite has every field of the request", "[5e.26]") {
  mvcc::Prewrite request{Timestamp{10}, "x", {}, 700, false, KeyList{"d"}, Timestamp{90}};
  request.for_update = Timestamp{20};
  request.mutations = {{mvcc::LockKind::erase, "x", ""}, {mvcc::LockKind::erase, "d", ""}};
  step("divide an async, pessimistic Prewrite that erases a key in each of two regions");
  for (const mvcc::Prewrite& piece : requests_for(request)) {
    CHECK(piece.start.value() == 10);
    CHECK(piece.primary == "x");
    CHECK(piece.ttl_ms == 700);
    CHECK(piece.secondaries == KeyList{"d"});
    CHECK(piece.max_commit.value() == 90);
    CHECK(piece.for_update.value() == 20);
    CHECK(piece.mutations.at(0).kind == mvcc::LockKind::erase);
  }
}

TEST_CASE("5e.27 Each piece of any other request has every field of the request", "[5e.27]") {
  const Timestamp start{10}, commit{12};
  step("a Commit in two regions");
  for (const auto& piece : requests_for(mvcc::Commit{start, commit, {"d", "x"}})) {
    CHECK(piece.start.value() == 10);
    CHECK(piece.commit.value() == 12);
  }
  step("a Rollback in two regions");
  for (const auto& piece : requests_for(mvcc::Rollback{start, {"d", "x"}}))
    CHECK(piece.start.value() == 10);
  step("a Resolve in two regions: without its commit timestamp it would roll back");
  for (const auto& piece : requests_for(mvcc::Resolve{start, commit, {"d", "x"}})) {
    CHECK(piece.start.value() == 10);
    CHECK(piece.commit.value_or(Timestamp{}).value() == 12);
  }
  step("a Get that passes a lock, an overdue CheckStatus, and a Heartbeat");
  CHECK(requests_for(mvcc::Get{"d", commit, {start}}).front().passes.size() == 1);
  CHECK(requests_for(mvcc::CheckStatus{"d", start, commit, commit, true}).front().is_overdue);
  CHECK(requests_for(mvcc::Heartbeat{"d", start, 700}).front().ttl_ms == 700);
}

TEST_CASE("5e.28 A Prewrite is committed only if a single piece says so", "[5e.28]") {
  mvcc::Prewrite::Answer done;
  done.committed = Timestamp{14};
  step("the only piece has committed at 14");
  CHECK(join_of(std::vector{done}).committed.value_or(Timestamp{}).value() == 14);
  step("each of two pieces says that it has committed");
  CHECK_FALSE(join_of(std::vector{done, done}).committed.has_value());
}

TEST_CASE("5e.29 A joined answer loses nothing that a piece has said, wherever the piece stands",
          "[5e.29]") {
  step("the only piece of a Get has found a value");
  CHECK(join_of<mvcc::Get::Answer>({{"v", {}}}).value == "v");
  step("a Prewrite: the first piece has a conflict and a blocker, and the second has two blockers");
  mvcc::Prewrite::Answer conflicting, blocked;
  conflicting.conflict = mvcc::Prewrite::Conflict{"d", Timestamp{12}, Timestamp{14}};
  conflicting.blockers = {{"e", {}}};
  blocked.blockers = {{"x", {}}, {"y", {}}};
  const auto prewrite = join_of(std::vector{conflicting, blocked});
  CHECK(prewrite.conflict.has_value());
  CHECK(prewrite.blockers.size() == 3);
  step("a Commit: the first of three pieces that are too early has the highest min_commit");
  using Outcome = mvcc::Commit::Outcome;
  const mvcc::Commit::Answer high{Outcome::too_early, Timestamp{40}}, done{Outcome::committed, {}};
  const mvcc::Commit::Answer low{Outcome::too_early, Timestamp{20}}, gone{Outcome::rolled_back, {}};
  CHECK(join_of(std::vector{high, low, low, done}).min_commit.value() == 40);
  step("a Commit: only the last piece was rolled back");
  CHECK(join_of(std::vector{done, done, gone}).outcome == Outcome::rolled_back);
}

}  // namespace
