// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a damaged WAL from one that a crash has torn. SQLite's recovery treats both alike: it keeps
// the transactions before the first bad frame and silently drops the rest.
//
// Interface:
//   audit_wal(connection)   fails the connection as damaged if recovery has dropped too much. It
//                           writes nothing
//   trim_wal(connection)    cuts off the dropped frames, so that no later audit meets them. Call it
//                           before the first write
//
// The dropped frames are the evidence (page_stamp.hpp). The WAL is damaged if one of them was
// written after a sync of more frames than recovery kept, or if the database file holds the last of
// them already, so that the kept frames would cover newer pages with older ones. Damage to the last
// synced transaction, before any checkpoint of it, looks like a crash and loses that transaction.
// REQUIRES: the connection has read from the file, and has not written.
// Thread rule: the connection's.
#pragma once

#include <patina/storage/sqlite_connection.hpp>

namespace patina::storage {

bool audit_wal(SqliteConnection& connection);
void trim_wal(SqliteConnection& connection);

}  // namespace patina::storage
