// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j: what a follower and its leader tell each other, and what changes while they wait.
#include <patina/cluster/replica_reads.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scripted_reads.hpp>

#include <string>
#include <utility>

using namespace testkit::cluster;
using testkit::step;

namespace {

std::string reply_of(ScriptedFollower& follower, patina::mvcc::Request request) {
  const AskRegion asked{patina::cluster::first_region, Epoch{1}, std::move(request)};
  return text_of(Stage().ended(patina::cluster::read_here(follower, asked)));
}

std::string reply_of(ScriptedLeader& leader) {
  return text_of(Stage().ended(patina::cluster::read_point(leader, Timestamp{100})));
}

patina::mvcc::Get get_at_100() { return {"key", Timestamp{100}, {}}; }

}  // namespace

TEST_CASE("5j.20 A replica tells its leader the timestamp of each Get and each Scan", "[5j.20]") {
  ScriptedFollower follower;
  step("a Get at 100: ask_leader is called once, with this timestamp");
  reply_of(follower, get_at_100());
  REQUIRE(follower.asked.size() == 1);
  CHECK(follower.asked.back().value() == 100);
  step("a Scan at 140");
  patina::mvcc::Scan scan;
  scan.at = Timestamp{140};
  reply_of(follower, scan);
  REQUIRE(follower.asked.size() == 2);
  CHECK(follower.asked.back().value() == 140);
}

TEST_CASE("5j.21 A replica passes on any refusal of its own, before and after its wait",
          "[5j.21]") {
  Trouble collected;
  collected.kind = Trouble::Kind::failed;
  ScriptedFollower follower;
  step("while the reader waits, its rows are collected: refusal() says `failed` from then on");
  follower.meanwhile = [&] { follower.refuses = collected; };
  CHECK(reply_of(follower, get_at_100()) == "failed");
  step("the next reader is refused at once, and the leader is not asked");
  follower.asked.clear();
  CHECK(reply_of(follower, get_at_100()) == "failed");
  CHECK(follower.asked.empty());
}

TEST_CASE("5j.22 A leader confirms its leadership for each reader, and then says whom to ask",
          "[5j.22]") {
  ScriptedLeader leader;
  reply_of(leader);
  step("after one reader the leader is replaced, and learns of node 3 while the next one waits");
  leader.is_leading = false;
  leader.meanwhile = [&] { leader.successor = NodeId{3}; };
  CHECK(reply_of(leader) == "not leader, but node 3");
}

TEST_CASE("5j.23 A reader waits for the last entry of the leader's log, and for no later one",
          "[5j.23]") {
  ScriptedLeader leader;
  step("the log has two entries, and nobody writes a third");
  leader.write();
  leader.write();
  CHECK(reply_of(leader) == "from entry 2 on");
}
