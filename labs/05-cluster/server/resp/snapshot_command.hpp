// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command SNAPSHOT, with which `patina backup` reads all keys as they were at one timestamp.
//
//   SNAPSHOT OPEN           returns a new timestamp, TS
//   SNAPSHOT HOLD TS        renews this node's lease on TS, which holds back garbage collection
//   SNAPSHOT READ TS FROM   returns one page, starting at the key FROM: first the FROM of the next
//                           page (null after the last page), then keys and values
//   SNAPSHOT POSITIONS      each Raft group's commit index, to detect a later rollback of the data
//   SNAPSHOT RESTORE NAME   begins or resumes a restore (restore_commands.hpp)
//
// OPEN and READ renew the lease too. A snapshot is only a timestamp, so any node can continue
// reading it. If the leases have expired and its versions are collected, READ fails; it never skips
// a row.
// Lifetime: the arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <server/resp/session.hpp>

namespace patina::resp {

Task<std::string> run_snapshot(const Words& words, ClusterCommands& commands, Footprint& footprint,
                               Protocol protocol);

}  // namespace patina::resp
