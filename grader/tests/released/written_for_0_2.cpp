// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program that uses the include paths and types of version 0.2.0. It calls methods of Raft nodes
// without including raft.hpp.
#include <patina/base/assert.hpp>
#include <server/node/node_config.hpp>
#include <server/pd/fleet.hpp>
#include <server/pd/map_server.hpp>
#include <server/raftstore/groups.hpp>
#include <server/resp/batcher.hpp>

using namespace patina;

int count_leaders(const cluster::Groups& groups) {
  int leaders = 0;
  for (const auto& [group, node] : groups.all()) {
    const raft::Node* const same = node.get();
    if (node->status().role == raft::Role::leader && same == groups.find(group)) ++leaders;
  }
  return leaders;
}

auto run_of_batcher() { return &resp::Batcher::run; }
auto commit_of_map_server() { return &cluster::MapServer::commit; }

#if defined(__clang__) || __GNUC__ >= 13
#pragma GCC diagnostic error "-Wswitch"
bool is_admitted(cluster::Greeting::Verdict verdict) {
  using enum cluster::Greeting::Verdict;
  switch (verdict) {
    case admitted:
      return true;
    case emptied:
    case rolled_back:
    case removed:
    case other_nodes:
    case not_a_member:
      break;
  }
  return false;
}
#endif

int main() {
  raft::Config config;
  config.id = raft::NodeId{1};
  config.features = raft::all_features();
  config.configuration.voters = {config.id};
  cluster::FleetReplica replica(config, {}, {}, config.configuration, {});
  const raft::Node& node = replica.raft();
  for (int tick = 0; tick < 100; ++tick) {
    replica.raft().tick();
    replica.work();
  }
  PATINA_ASSERT(node.glance().role == raft::Role::leader, "the only voter is elected");

  cluster::Fleet fleet(3, cluster::NodeConfig().limits, 1);
  fleet.pass(std::chrono::seconds(10));
  PATINA_ASSERT(fleet.put("city", "Oslo"), "the region has a leader");
  fleet.pass(std::chrono::seconds(1));
  PATINA_ASSERT(fleet.get("city") == "Oslo", "the write is applied");
}
