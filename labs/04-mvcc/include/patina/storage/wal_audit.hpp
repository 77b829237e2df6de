// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Distinguishes a damaged WAL from one that a crash has left partly written. SQLite's recovery
// treats both alike: it keeps the transactions before the first bad frame, and silently drops the
// rest.
//
// Interface:
//   audit_wal(connection)   if recovery has dropped more than a crash can explain, this marks the
//                           connection as failed because of damage. It writes nothing
//   trim_wal(connection)    cuts off the dropped frames, so that no later audit sees them. Call it
//                           before the first write
//
// The audit reads the stamps of the dropped frames (page_stamp.hpp). The WAL is damaged if:
//   - a stamp shows that more frames had been synced than recovery has kept; or
//   - a checkpoint has already copied the last dropped frames into the database file. The kept
//     frames would then hide newer pages with older ones.
// Damage to the last synced transaction, before it is checkpointed, looks like a crash. Such damage
// goes undetected, and that transaction is lost.
// REQUIRES: the connection has read from the file, and has not written.
// Thread rule: call these only on the thread that uses the connection.
#pragma once

#include <patina/storage/sqlite_connection.hpp>

namespace patina::storage {

bool audit_wal(SqliteConnection& connection);
void trim_wal(SqliteConnection& connection);

}  // namespace patina::storage
