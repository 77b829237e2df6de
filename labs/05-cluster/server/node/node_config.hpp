// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The configuration of a node, and its status.
//
// Thread rule: value types.
#pragma once

#include <patina/cluster/picture.hpp>
#include <patina/cluster/region.hpp>
#include <patina/raft/ready.hpp>
#include <server/client/cluster_service.hpp>
#include <server/pd/planner.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

struct NodeConfig {
  std::string cluster = "patina";  // a name: nodes and data folders of another one are refused
  NodeId id;
  std::vector<NodeId> nodes;   // of the whole cluster, this one too, ascending
  std::vector<NodeId> voters;  // have the map, and at first all replicas; empty: all nodes
  std::uint64_t seed = 1;      // of election time-outs
  std::chrono::milliseconds tick{50};
  raft::Ticks heartbeat_ticks = 2;
  raft::Ticks election_ticks = 10;         // a time-out is drawn from this up to twice as many
  std::uint64_t flush_rows = 16'384;       // so many wait in memory before SQLite gets them
  std::uint64_t segment_bytes = 16 << 20;  // of the log
  std::uint64_t region_bytes = 16 << 20;   // one that has taken in so much is split
  Patience patience;
  bool has_leases = false;  // what this node leads, it reads by lease (5j): clocks must be good
  Planner planner;
  Limits limits;      // for the planner
  NodeId reads_from;  // this node's replicas answer the reads of clients here; no_node: leaders do
};

// For so long after it has heard a leader, a node votes for no other one: election_ticks, and two
// of them may be short. One more is for clocks that are not equally fast.
inline std::chrono::milliseconds lease_length(const NodeConfig& config) {
  return config.tick * (config.election_ticks - 3);
}

struct GroupStatus {
  GroupId group;
  Region region;  // of the map group: no keys
  raft::Status raft;
  raft::Index applied;  // in the rows that this node sees
  raft::Index durable;  // in SQLite
};

struct NodeStatus {
  NodeId id;
  std::vector<GroupStatus> groups;
  std::vector<Route> routes;  // as the map group knows them here
  std::uint64_t log_segments = 0;
  std::uint64_t rows_in_memory = 0;
  std::int64_t clock_ahead_ms = 0;  // the clock on the wall, against the time of timestamps
};

}  // namespace patina::cluster
