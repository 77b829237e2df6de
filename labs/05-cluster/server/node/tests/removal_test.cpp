// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the removal of nodes while other nodes die. redundancy_watch.hpp has the invariants.
#include <server/node/tests/mixed_clients.hpp>
#include <server/pd/zone_aware_planner.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

Task<void> request_removal(Host& host, NodeId id, std::string& refusal) {
  const auto answer = co_await host.node()->remove(id);
  refusal = answer.has_value() ? "" : answer.error().why;
}

// Asks node 1 once to remove the node. Returns why it refuses, or an empty string.
std::string begin_removal(FaultyCluster& cluster, NodeId id) {
  std::string refusal;
  cluster.finish(NodeId{1}, [&](Host& host) { return request_removal(host, id, refusal); });
  if (refusal.empty()) cluster.retire(id);
  return refusal;
}

void remove_two_of_five(sim::Run& run, std::size_t replicas, bool has_zones) {
  FaultyCluster cluster(run, 5, [=](NodeConfig& config) {
    config.planner = patina::cluster::zone_aware_planner();
    config.limits.replicas = replicas;
    config.keep_versions = 0s;
    if (has_zones) config.zone = "zone" + std::to_string(config.id.value() % 3);
  });
  for (const char* const key : {"c", "h", "p"}) cluster.split(key);
  cluster.finish(NodeId{1}, [&](Host& host) { return write_everything(cluster, host); });
  cluster.run_for(15s);  // the regions drop replicas beyond the replication factor
  for (const NodeId id : {NodeId{1}, NodeId{5}}) {
    cluster.retire(id);
    cluster.run_until("the node is removed", [&] { return cluster.machine(id).is_removed; });
  }
  if (replicas == 3) cluster.lose(NodeId{3});
  cluster.finish(NodeId{2}, [&](Host& host) { return read_everything(cluster, host); });
  judge(cluster.notes);
}

// Removes one node while another node dies. Leaders change members once a second, so the scenario
// runs twice, half a second apart. In one of the runs the node dies shortly before a change.
void remove_beside_a_death(std::uint64_t nodes) {
  for (const auto wait : {0ms, 500ms})
    sim::simulate([&](sim::Run& run) {
      FaultyCluster cluster(run, nodes);
      cluster.settle();
      cluster.run_for(wait);
      const bool leads = cluster.leader(patina::cluster::map_group) == NodeId{2};
      const NodeId dying{leads ? 3U : 2U}, leaving{leads ? 2U : 3U};
      check(begin_removal(cluster, leaving).empty(), "the removal is accepted");
      cluster.lose(dying);
      cluster.run_for(4s);
      cluster.restart(dying);
      cluster.run_until("the removal ends", [&] { return cluster.node(leaving) == nullptr; });
    });
}

}  // namespace

TEST_CASE("A removal adds a replica before it drops one") {
  sim::simulate([](sim::Run& run) { remove_two_of_five(run, 3, false); });
  sim::simulate([](sim::Run& run) { remove_two_of_five(run, 3, true); });
  sim::simulate([](sim::Run& run) { remove_two_of_five(run, 1, false); });
}

TEST_CASE("A removal ends no quorum when another node has just died") { remove_beside_a_death(3); }

TEST_CASE("A removal costs no third copy when another node has just died") {
  remove_beside_a_death(4);
}

TEST_CASE("Regions count as under-replicated until a dead node is removed, which has to go first") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run, 4);
    const auto lacking = [&] { return cluster.node(NodeId{1})->status().under_replicated; };
    cluster.split("h");
    cluster.settle();
    cluster.run_for(1s);
    check(lacking() == 0, "no region lacks a replica");
    cluster.lose(NodeId{4});
    cluster.run_for(3s);
    check(lacking() == 2, "both regions lack a replica");
    check(begin_removal(cluster, NodeId{2}).find("too few") != std::string::npos,
          "a live node may not leave");
    check(begin_removal(cluster, NodeId{4}).empty(), "the dead one may");
    cluster.settle();
    check(lacking() == 0, "all regions are whole again");
  });
}

}  // namespace testkit::cluster
