// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j, hidden: the same rules, with many readers at a time.
#include <patina/base/random.hpp>
#include <patina/cluster/leader_lease.hpp>
#include <patina/cluster/replica_reads.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scripted_reads.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace testkit::cluster;
using patina::base::Random;
using patina::cluster::LeaderLease;
using patina::cluster::read_point;
using patina::cluster::ReadPoint;
using testkit::step;

namespace {

Task<void> ask(LeaderLease& lease, ScriptedOffice& office) {
  static_cast<void>(co_await lease.still_leads(office));
}

}  // namespace

TEST_CASE("5j.h01 A lease lasts as long as the answers prove, in whatever order they come",
          "[5j.h01]") {
  Random random = Random::stream(testkit::seed(), "leases");
  Stage stage;
  ScriptedOffice office(stage);
  LeaderLease lease;
  for (int i = 0; i < 500; ++i) {
    stage.pass(std::chrono::milliseconds(random.below(60)));
    office.answers_after = std::chrono::milliseconds(random.below(500));
    office.is_heard = random.chance(2, 3);
    const int before = office.rounds;
    const bool has_lease = stage.time.now() < office.proven;
    stage.executor.spawn(ask(lease, office)).detach();
    stage.executor.run_until_stalled();
    if ((office.rounds == before) == has_lease) continue;
    step("read " + std::to_string(i) + (has_lease ? ", during a lease" : ", without a lease"));
    const bool has_asked_the_others = office.rounds != before;
    CHECK(has_asked_the_others == !has_lease);
    return;
  }
  CHECK(office.rounds < 450);
}

TEST_CASE("5j.h02 The past of each reader stays as it is, while others read and write",
          "[5j.h02]") {
  step("500 readers ask the leader, while transactions are proposed and committed");
  Random random = Random::stream(testkit::seed(), "readers");
  ScriptedLeader leader;
  std::vector<std::pair<Timestamp, Index>> readers;
  for (int i = 0; i < 500; ++i) {
    for (std::uint64_t writes = random.below(3); writes > 0; --writes) leader.write();
    if (random.chance(1, 3)) leader.commit();
    if (random.chance(1, 2)) leader.meanwhile = [&] { leader.write(); };
    const Timestamp at = leader.newest_read + random.below(40);
    const Reply reply = Stage().ended(read_point(leader, at));
    REQUIRE(std::holds_alternative<ReadPoint>(reply));
    readers.emplace_back(at, std::get<ReadPoint>(reply).index);
  }
  for (const auto& [at, index] : readers) {
    if (leader.missed(at, index).empty()) continue;
    step("a reader at " + to_string(at) + " has rows up to entry " + to_string(index));
    CHECK(leader.missed(at, index) == "");
    return;
  }
  testkit::check(leader.log.size() > 400, "others write meanwhile");
}
