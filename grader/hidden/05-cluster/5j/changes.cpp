// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j, hidden: the same rules, while leaders and regions change.
#include <patina/base/random.hpp>
#include <patina/cluster/leader_lease.hpp>
#include <patina/cluster/replica_reads.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scripted_reads.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

using namespace testkit::cluster;
using patina::base::Random;
using patina::cluster::LeaderLease;
using patina::cluster::read_here;
using patina::cluster::read_point;
using testkit::step;

namespace {

Task<void> ask(LeaderLease& lease, ScriptedOffice& office) {
  static_cast<void>(co_await lease.still_leads(office));
}

AskRegion question(patina::mvcc::Request request) {
  return {patina::cluster::first_region, Epoch{1}, std::move(request)};
}

AskRegion get(Timestamp at) { return question(patina::mvcc::Get{"key", at, {}}); }

AskRegion scan(Timestamp at) {
  patina::mvcc::Scan scan;
  scan.begin = "key";
  scan.at = at;
  return question(std::move(scan));
}

// A leader that learns of the next one while it asks whether it still leads.
class ReplacedLeader final : public patina::cluster::LeadingReplica {
 public:
  void note_reader(Timestamp) override {}
  Index committed() const override { return Index{4}; }
  Index proposed() const override { return Index{4}; }
  Task<bool> still_leads() override {
    co_await patina::sleep_for(20ms);
    known_leader = next_leader;
    co_return false;
  }
  Trouble why_not() const override {
    Trouble trouble;
    trouble.leader = known_leader;
    return trouble;
  }

  NodeId known_leader{1}, next_leader{3};  // it is node 1 itself
};

// A replica that can answer at first, and can't after it has waited.
class HinderedReplica final : public patina::cluster::FollowingReplica {
 public:
  explicit HinderedReplica(Trouble::Kind kind) { later_.kind = kind; }

  std::optional<Trouble> refusal(const AskRegion&) const override { return now_; }
  Task<Result<Index, Trouble>> ask_leader(Timestamp) override { co_return Index{7}; }
  Task<bool> has_applied(Index) override {
    co_await patina::sleep_for(20ms);
    now_ = later_;
    co_return true;
  }
  Reply read(const patina::mvcc::Request&) const override {
    return patina::mvcc::Answer(patina::mvcc::Get::Answer{});
  }

 private:
  std::optional<Trouble> now_;
  Trouble later_;
};

}  // namespace

TEST_CASE("5j.h03 A hand-over ends the lease of its own term, and later terms have leases again",
          "[5j.h03]") {
  Random random = Random::stream(testkit::seed(), "hand-overs");
  Stage stage;
  ScriptedOffice office(stage);
  LeaderLease lease;
  bool hands_over = false;
  for (int i = 0; i < 1000; ++i) {
    stage.pass(std::chrono::milliseconds(random.below(60)));
    if (random.chance(1, 20)) {
      lease.give_up(office.in_term);
      hands_over = true;
    }
    if (random.chance(1, 20)) {
      stage.pass(100ms);  // all answers are there
      office.in_term = Term{office.in_term.value() + 2};
      office.proven = {};
      hands_over = false;
    }
    office.answers_after = std::chrono::milliseconds(random.below(100));
    const int before = office.rounds;
    const bool has_lease = !hands_over && stage.time.now() < office.proven;
    stage.executor.spawn(ask(lease, office)).detach();
    stage.executor.run_until_stalled();
    if ((office.rounds == before) == has_lease) continue;
    step("read " + std::to_string(i) + " in term " + to_string(office.in_term) +
         (hands_over ? ", after a hand-over" : ""));
    const bool has_asked_the_others = office.rounds != before;
    CHECK(has_asked_the_others == !has_lease);
    return;
  }
  CHECK(office.rounds < 900);
}

TEST_CASE("5j.h04 A leader that has been replaced names the next one, and not itself", "[5j.h04]") {
  step("the leader learns of node 3 while it asks whether it still leads");
  ReplacedLeader leader;
  CHECK(text_of(Stage().ended(read_point(leader, Timestamp{100}))) == "not leader, but node 3");
  step("later it asks again, and the others are electing somebody");
  leader.next_leader = NodeId{};
  CHECK(text_of(Stage().ended(read_point(leader, Timestamp{200}))) == "not leader");
}

TEST_CASE("5j.h05 A scan on a replica is noted by the leader, and waits, as a get does",
          "[5j.h05]") {
  Random random = Random::stream(testkit::seed(), "gets and scans");
  ScriptedFollower follower;
  std::vector<Timestamp> moments;
  testkit::step_about("reads.applied", "200 gets and scans, for which the leader names any entry");
  for (int i = 0; i < 200; ++i) {
    const Timestamp at{1 + random.below(1000)};
    const Index needed{1 + random.below(500)}, has = follower.applied;
    moments.push_back(at);
    follower.leader_says = needed;
    const AskRegion asked = random.chance(1, 2) ? get(at) : scan(at);
    const std::string rows = text_of(Stage().ended(read_here(follower, asked)));
    CHECK(rows == "entry " + to_string(std::max(needed, has)));
  }
  step("the leader was told the timestamp of each of them");
  CHECK(follower.asked == moments);
}

TEST_CASE("5j.h06 A replica that has waited refuses a read for any reason that it has by then",
          "[5j.h06]") {
  using Kind = Trouble::Kind;
  const auto hears = [](Kind kind, const AskRegion& asked) {
    HinderedReplica replica(kind);
    return text_of(Stage().ended(read_here(replica, asked)));
  };
  step("the rows of this moment are collected while the reader waits");
  CHECK(hears(Kind::failed, get(Timestamp{100})) == "failed");
  CHECK(hears(Kind::failed, scan(Timestamp{100})) == "failed");
  step("the region leaves this node");
  CHECK(hears(Kind::unknown_region, get(Timestamp{100})) == "unknown region");
}
