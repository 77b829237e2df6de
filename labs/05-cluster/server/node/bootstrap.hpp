// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Bootstrap: the steps that take a node from its data folder (data_folder.hpp) to running groups.
//
// Interface, in the order of a start:
//   replay_log(files, segment_bytes)        opens the WAL, and recovers each group's state (5c)
//   raft_config(config)                     the Raft configuration for all groups of the node
//   restore_replicas(context, notes, ...)   starts the placement driver's group and the regions. A
//                                           group that has no metadata record ("note") in SQLite
//                                           (log_compactor.hpp) stays in `recovered`: a split has
//                                           created it since the last flush
//   drop_frames(transport)                  if that fails: the transport stops delivering to the
//                                           node, which is about to be destroyed
//
// The placement driver needs no note, because its snapshot in the log holds its whole state.
// Invariants: no region starts with rows that are older than its log's first entry.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/recovery.hpp>
#include <patina/cluster/transport.hpp>
#include <server/common/node_error.hpp>
#include <server/pd/map_server.hpp>
#include <server/raftstore/replica_set.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace patina::cluster {

struct ReplayedLog {
  std::unique_ptr<NodeLog> log;
  LogUse use;
  Recovery::Groups recovered;
};

std::string identity_of(const NodeConfig& config);  // the value of the note "node"
std::string nodes_of(const NodeConfig& config);     // the value of the note "nodes"

Result<ReplayedLog, NodeError> replay_log(storage::Directory& files, std::uint64_t segment_bytes);
raft::Config raft_config(const NodeConfig& config);
raft::Config first_raft_config(NodeConfig config, const std::vector<NodeId>& founders);
[[nodiscard]] std::optional<NodeError> restore_replicas(const StoreContext& context,
                                                        const storage::Notes& notes,
                                                        Recovery::Groups& recovered,
                                                        MapServer& map_server,
                                                        ReplicaSet& replicas);
void drop_frames(Transport& transport);

}  // namespace patina::cluster
