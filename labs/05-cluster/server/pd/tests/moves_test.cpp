// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replicas that move between nodes, with the reference of 5h as their planner: what a dead node had
// is made anew elsewhere, and nothing that was acknowledged is lost.
#include <server/pd/replica_planner.hpp>
#include <testkit/cluster/moves.hpp>

#include <testkit/catch.hpp>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

TEST_CASE("A cluster outlives one node after the other, if it has time to make replicas anew") {
  simulate(sim::seeds(2), [](sim::Run& run) {
    Moves moves(run, 5);
    moves.open();
    for (int i = 0; i < 2; ++i) {
      const NodeId dies = moves.leader();
      step("node " + to_string(dies) + " dies for good, while money moves");
      run.world().crash(actor(dies));
      moves.work_for(5s);
      moves.work_until_whole(60s);
      const std::uint64_t before = moves.notes.committed;
      moves.work_for(3s);
      testkit::check(moves.notes.committed > before, "clients get something done");
    }
    run.world().run_for(10s);
    CHECK(moves.stray_rows() == "");
  });
}

TEST_CASE("Leaders and replicas are spread over all nodes, and then rest") {
  simulate([](sim::Run& run) {
    Moves moves(run, 5);
    moves.open();
    moves.work_for(60s);
    const std::string text = moves.text();
    for (const auto& [node, share] : moves.shares()) {
      CAPTURE(node, text);
      CHECK(share.first <= 1);
      CHECK(share.second >= 1);
    }
    moves.work_for(30s);
    CHECK(moves.text() == text);
    CHECK(moves.stray_rows() == "");
  });
}

TEST_CASE("A region with too many requests splits, and no money is made or lost") {
  simulate([](sim::Run& run) {
    Moves moves(run, 5, transfer_client, 100);
    moves.open();
    moves.work_for(30s);
    CHECK(moves.regions() > 3);
    moves.work_until_whole(60s);
  });
}

TEST_CASE("A replica whose node crashes while it leaves is as it was, or gone") {
  simulate(sim::seeds(8), [](sim::Run& run) {
    Moves moves(run, 5);
    moves.open();
    const NodeId node = moves.follower();
    step("node " + to_string(node) + " is down until others have replaced it");
    run.world().crash(actor(node));
    moves.work_for(5s);
    moves.work_until_whole(60s);
    moves.is_still = true;  // otherwise a replica may come back before it has left
    run.world().restart(actor(node));
    run.world().run_for(1s);
    const patina::raft::Index had = moves.last_of(node);
    testkit::check(had > patina::raft::Index{}, "it has its old replica");
    const auto has_left = [&] { return moves.last_of(node) == patina::raft::Index{}; };
    testkit::check(run.world().run_until(has_left, 30s), "the replica leaves");
    step("the node crashes a moment later");
    patina::base::Random random = run.world().stream("moment");
    run.world().run_for(std::chrono::microseconds(random.below(20'000)));
    run.world().crash(actor(node));
    run.world().restart(actor(node));
    run.world().run_for(1ms);
    testkit::check(has_left() || moves.last_of(node) >= had, "no part of its log is missing");
    moves.work_for(20s);
    testkit::check(moves.stray_rows().empty(), "in the end, its rows are gone");
  });
}

namespace {

// Replicas move all the time, while nodes crash, disks fail and the network comes apart.
void move_through_faults(sim::Run& run, Workload::Client client) {
  Moves moves(run, 5, client);
  moves.open();
  sim::SwarmLimits limits;
  limits.safety = 20s;
  limits.down_max = 1;
  const sim::Swarm swarm = sim::draw_swarm(run.seed(), limits);
  for (const auto& [name, value] : swarm.drawn) run.tell(name, value);
  sim::Nemesis nemesis(run.world(), swarm, {1, 2, 3, 4, 5});
  moves.is_calm = false;
  nemesis.begin();
  for (const char* const key : {"b", "d", "e", "g"}) {
    moves.work_for(5s);
    moves.split(key);
  }
  nemesis.heal();
  moves.work_for(10s);
  moves.is_calm = true;
  moves.work_until_whole(120s);
  const std::uint64_t before = moves.notes.committed;
  moves.work_for(5s);
  testkit::check(moves.notes.committed > before, "once all is well, clients get something done");
  moves.notes.is_over = true;
  run.world().run_for(15s);
  CHECK(moves.stray_rows() == "");
  if (client == append_client) judge(moves.notes);
}

}  // namespace

TEST_CASE("No money is made or lost while replicas move, whatever fails") {
  simulate(sim::seeds(4), [](sim::Run& run) { move_through_faults(run, transfer_client); });
}

TEST_CASE("Transactions stay isolated while replicas move, whatever fails") {
  simulate(sim::seeds(4), [](sim::Run& run) { move_through_faults(run, append_client); });
}
