// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Opens a SqliteEngine's file for writing, and first rebuilds it if its pages have no checksums.
// That is the case if the file has format 1, or if another program has changed its schema.
//
// Interface:
//   open_and_upgrade(connection, cache_kib)   leaves the file empty or in the current format,
//                                             and makes the connection enforce checksums
//
// The rows are copied to PATH-upgrade, which is then renamed over the file. This needs enough free
// disk space for a second copy of the rows, and memory for two page caches. Tables and views that a
// user has added are copied too.
// Invariant: after a crash or an error at any point, PATH is the whole old file or the whole new
// one. The next attempt removes what is left of the copy.
// Thread rule: call it only on the thread that uses the connection.
#pragma once

#include <patina/storage/sqlite_connection.hpp>

namespace patina::storage {

bool open_and_upgrade(SqliteConnection& connection, int cache_kib);

}  // namespace patina::storage
