// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A node's data folder: its WAL, its rows and its identity. These functions check that the three
// belong together and to this node, and begin the repair of damaged rows.
//
// Interface:
//   open_rows(config, files, path, options)   opens rows.db, after setting a damaged one aside
//   open_data_folder(config, env, sqlite)     opens the identity file and the WAL, and sets
//                                             config.nodes to the current members
//   plan_repair(error, is_possible, files)    if the rows are damaged, marks them so that the next
//                                             start repairs them
//   can_repair(config)                        do the other nodes hold a majority of the replicas?
//
// Besides the metadata records ("notes") of regions (log_compactor.hpp), SQLite holds three more:
//   "node"     the owner of the data: the cluster's name and the node's number
//   "nodes"    the founders, which are the cluster's first nodes. A node that was restarted with a
//              shorter list could form a majority without the others
//   "folder"   the id in the folder's identity file
//
// A repair needs an intact WAL. The node starts with empty rows, and each of its replicas becomes a
// tombstone that keeps the WAL's vote and last entry (membership.hpp). The regions' leaders then
// send snapshots. The damaged file is kept as rows.db.damaged until the next repair.
// Invariants: a node that may have voted does not start without its whole log.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/recovery.hpp>
#include <patina/storage/sqlite_engine.hpp>
#include <server/common/node_config.hpp>
#include <server/node/disk_watch.hpp>
#include <server/node/surroundings.hpp>
#include <server/raftstore/groups.hpp>
#include <server/raftstore/identity_file.hpp>

#include <memory>
#include <string>

namespace patina::cluster {

struct DataFolder {
  std::unique_ptr<DiskWatch> disk;
  std::unique_ptr<IdentityFile> identity;
  std::unique_ptr<NodeLog> log;
  LogUse use;
  Recovery::Groups recovered;
  storage::Notes notes;
  mvcc::Timestamp safepoint;
};

bool can_repair(const NodeConfig& config);
NodeError plan_repair(NodeError error, bool is_possible, storage::Directory& files);
// Converts an error of the engine. Corruption becomes the kind damaged_rows.
NodeError error_of(const storage::EngineError& error);

Result<std::unique_ptr<storage::SqliteEngine>, NodeError> open_rows(
    const NodeConfig& config, storage::Directory& files, const std::string& path,
    const storage::SqliteOptions& options);
Result<DataFolder, NodeError> open_data_folder(NodeConfig& config, const Surroundings& env,
                                               storage::SqliteEngine& sqlite);

}  // namespace patina::cluster
