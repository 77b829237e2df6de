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
#include <server/common/planner.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

// The node's shares of a memory budget of 256 MiB. The rest is for clients, connections, SQLite's
// caches, and the copies that a value passes through.
struct MemoryLimits {
  std::uint64_t flush_bytes = 6 << 20;     // of rows in memory, which start a flush
  std::uint64_t backlog_bytes = 20 << 20;  // of proposed and unflushed rows, past which writes wait
  std::uint64_t log_bytes = 16 << 20;      // of flushed entries, kept for followers that lag
  std::uint64_t answer_bytes = 8 << 20;    // of reads in flight, past which reads wait
  // Rows of at most 1 KiB may take so much beyond flush_bytes and backlog_bytes. They share pages
  // in SQLite, so a larger flush costs less a row.
  std::uint64_t small_rows_bytes = 0;
};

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
  RpcLimits rpc{};
  MemoryLimits memory{};
  std::chrono::milliseconds keep_versions{0};  // garbage collection (4j) keeps these; 0: it is off
  std::size_t scrub_bytes = 0;                 // of rows that each tick checks for damage
  // Random, and new at each start. With it the data folder has an identity, which the other nodes
  // check (peer_gate.hpp). 0: the caller vouches that the folder is never lost or replaced.
  std::uint64_t boot_id = 0;
  bool joins = false;     // a new node of a running cluster. REQUIRES: boot_id
  std::string address{};  // where the others reach a node that joins
  std::string zone{};     // its failure domain (5i); empty: it has none
  std::string preferred_zone{};  // where leaders belong. REQUIRES: zone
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
  mvcc::Timestamp safepoint{};      // versions before it may be gone
  std::uint64_t backlog_bytes = 0;
  std::uint64_t repairing = 0;    // groups that it still has to copy, or has not yet got a vote in
  Zoning zones{};
  std::vector<RegionSeen> elsewhere{};  // regions without a replica here, if PD was asked for them

  std::uint64_t under_replicated = 0;  // regions with too few voters on nodes that are up
  std::uint64_t cluster_id = 0;        // 0: not known yet
  std::vector<NodeId> strangers{};     // peers on a data folder that is not of this cluster
  NodeId accuser{};  // this folder was refused, and waits for that node to admit it (peer_gate.hpp)
  std::uint64_t slow_sync_ms = 0;  // of a sync, while that keeps elections from finishing; else 0
  bool is_disk_hung = false;       // as node/disk_watch.hpp says
  std::vector<NodeId> outdated{};  // peers that are refused, because their release is too old
  std::string cluster_name{};
};

std::uint64_t count_repairs(const NodeStatus& status, const NodeConfig& config);
// Of the regions in `groups` and `elsewhere`.
std::uint64_t count_under_replicated(const NodeStatus& status, const NodeConfig& config,
                                     const std::vector<NodeId>& silent);

}  // namespace patina::cluster
