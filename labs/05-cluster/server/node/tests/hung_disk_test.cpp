// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests what a node does while its disk hangs (node/disk_watch.hpp).
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace {

bool leads_a_group(FaultyCluster& cluster, NodeId id) {
  return std::ranges::any_of(cluster.node(id)->status().groups, [](const auto& each) {
    return each.raft.role == patina::raft::Role::leader;
  });
}

Task<void> expect_hung_disk(Host& host) {
  const std::string obstacle = co_await host.node()->check_health();
  check(obstacle == "the disk of this node hangs", "the node fails its health check");
  const auto survey = co_await host.node()->survey();
  check(survey.behind.at(host.node()->config().id) > 0, "the node counts as behind");
}

TEST_CASE("A leader whose disk hangs steps down, so the others serve after one has restarted") {
  const bool hangs_log = GENERATE(true, false);
  sim::simulate(sim::seeds(2), [hangs_log](sim::Run& run) {
    ScriptedCluster cluster(run);
    const NodeId hung = cluster.leader(patina::cluster::first_region);
    const NodeId other = cluster.nearby.at(cluster.nearby.front() == hung ? 1 : 0);
    Machine& machine = cluster.machine(hung);
    machine.background_stall = Stall{0, 600s};
    if (hangs_log) machine.log_stall = Stall{0, 600s};
    cluster.ask(other, "SET a 1");
    cluster.restart(cluster.distant);
    cluster.run_for(hangs_log ? 7s : 18s);
    check(!leads_a_group(cluster, hung), "the node leads nothing");
    check(!cluster.ask(other, "MSET a 2 d 2 k 2").has_error(), "the other nodes commit");
    cluster.finish(hung, expect_hung_disk);
    machine.log_stall = machine.background_stall = std::nullopt;
    cluster.run_for(1s);
    cluster.settle();
    check(!cluster.node(hung)->status().is_disk_hung, "the node recovers with its disk");
  });
}

TEST_CASE("A leader whose disk is merely slow keeps leading") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    ScriptedCluster cluster(run);
    const NodeId slow = cluster.leader(patina::cluster::first_region);
    for (int round = 0; round < 8; ++round) {
      cluster.machine(slow).log_stall = cluster.machine(slow).background_stall = Stall{0, 3s};
      cluster.ask(slow, "INCR a");
      cluster.run_for(3200ms);
      check(cluster.leader(patina::cluster::first_region) == slow, "the leader stays");
    }
  });
}

TEST_CASE("A machine that is suspended during a sync has no hung disk") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    ScriptedCluster cluster(run);
    const NodeId laptop = cluster.distant;
    cluster.machine(laptop).log_stall = Stall{0, 23s};
    cluster.ask(cluster.nearby.front(), "INCR a");
    run.world().pause(actor(laptop));
    cluster.run_for(20s);
    run.world().resume(actor(laptop));
    cluster.run_for(2s);
    check(!cluster.node(laptop)->status().is_disk_hung, "the pause does not count");
  });
}

}  // namespace
}  // namespace testkit::cluster
