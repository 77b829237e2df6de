// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands that begin and abandon a restore (decision 93). Both bypass the RestoreGate, and
// return a reply.
//
// Interface:
//   co_await begin_restore(name, commands)    SNAPSHOT RESTORE: sets the marker to `name`, and
//                                             announces the restore. The cluster must be empty,
//                                             or have that marker already
//   co_await abandon_restore(commands, ...)   FLUSHALL during a restore: deletes all keys, and the
//                                             marker last
//
// Each transaction of a restore or of its abandonment writes the marker. So any two of them that
// overlap conflict, and no late commit of a restore leaves keys behind.
// REQUIRES: commands.cluster_service() is not null. The arguments outlive the task.
// Thread rule: the executor's thread.
#pragma once

#include <server/resp/session.hpp>

namespace patina::resp {

Task<std::string> begin_restore(const std::string& name, ClusterCommands& commands);
Task<std::string> abandon_restore(ClusterCommands& commands, ScanCursors& cursors,
                                  Footprint& footprint);

}  // namespace patina::resp
