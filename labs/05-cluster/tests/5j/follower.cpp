// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j: the messages between a follower and its leader in a follower read, and state that changes
// while they wait.
#include <patina/cluster/replica_reads.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/follower_cases.hpp>
#include <testkit/cluster/leader_cases.hpp>
#include <testkit/cluster/noted_reads.hpp>
#include <testkit/cluster/scripted_reads.hpp>

#include <string>
#include <utility>

using namespace testkit::cluster;
using testkit::step;

namespace {

using testkit::noted_reads::read_here;
using testkit::noted_reads::read_point;

std::string reply_of(ScriptedFollower& follower, patina::mvcc::Request request) {
  const AskRegion asked{patina::cluster::first_region, Epoch{1}, std::move(request)};
  return text_of(Stage().ended(read_here(follower, asked)));
}

std::string reply_of(ScriptedLeader& leader) {
  return text_of(Stage().ended(read_point(leader, Timestamp{100})));
}

patina::mvcc::Get get_at_100() { return {"key", Timestamp{100}, {}}; }

// Checks that read_here returns `trouble` unchanged. If `is_leaders`, the error comes from the
// leader; otherwise the replica's own refusal() reports it after the wait.
void check_passed_on(const Trouble& trouble, const patina::mvcc::Request& request,
                     bool is_leaders) {
  step(std::string(is_leaders ? "the leader" : "after the wait, refusal()") + " says `" +
       std::string(name_of(trouble.kind)) + "` to a " +
       (std::holds_alternative<patina::mvcc::Get>(request) ? "Get" : "Scan"));
  ScriptedFollower follower;
  if (is_leaders)
    follower.leader_says = patina::unexpected(trouble);
  else
    follower.meanwhile = [&] { follower.refuses = trouble; };
  const AskRegion asked{patina::cluster::first_region, Epoch{1}, request};
  const Reply reply = Stage().ended(read_here(follower, asked));
  REQUIRE(text_of(reply) == text_of(Reply(trouble)));
  testkit::check(std::get<Trouble>(reply) == trouble, "the Trouble keeps all of its fields");
}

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

TEST_CASE(
    "5j.21 A replica passes on any refusal of its leader, and its own before and after its wait",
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
  using enum Trouble::Kind;
  for (const auto kind :
       {not_leader, epoch_changed, unknown_region, not_ready, overloaded, lost, failed}) {
    Trouble trouble;
    trouble.kind = kind;
    if (kind == epoch_changed) trouble.regions.resize(2);
    if (kind == failed) trouble.what = "the rows were collected";
    for (const bool is_leaders : {false, true}) {
      check_passed_on(trouble, get_at_100(), is_leaders);
      check_passed_on(trouble, patina::mvcc::Scan{}, is_leaders);
    }
  }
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

TEST_CASE("5j.25 A leader notes each reader and names its entry, while its log grows", "[5j.25]") {
  check_read_points([](patina::cluster::LeadingReplica& leader, Timestamp at) {
    return patina::cluster::read_point(leader, at);
  });
}

TEST_CASE("5j.26 A replica that changes during its waits gives fresh rows or the right refusal",
          "[5j.26]") {
  check_follower_reads([](patina::cluster::FollowingReplica& replica, AskRegion question) {
    return patina::cluster::read_here(replica, std::move(question));
  });
}
