// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Opens a SqliteEngine's file for writing, and first rebuilds it if its pages have no checksums:
// a file of format 1, or one whose schema another program has changed.
//
// Interface:
//   open_and_upgrade(connection, cache_kib)   afterwards the file is empty or of today's format,
//                                             and the connection enforces checksums
//
// The rows are copied to PATH-upgrade, which then replaces the file by a rename. The copy needs
// free space for the rows once more, and memory for two page caches. Tables and views that a user
// has added are copied too.
// Invariant: after a crash or an error at any point, PATH is the whole old file or the whole new
// one. The next attempt removes what is left of the copy.
// Thread rule: the connection's.
#pragma once

#include <patina/storage/sqlite_connection.hpp>

namespace patina::storage {

bool open_and_upgrade(SqliteConnection& connection, int cache_kib);

}  // namespace patina::storage
