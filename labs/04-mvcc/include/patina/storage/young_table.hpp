// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// YoungTable: manages the table cf_young. In a large database file, new rows of the column family
// `write` go into this small table first, and move to cf_write later.
//
// If rows with random keys went straight into the large table cf_write, each would dirty a page of
// its own. cf_young stays small, so many new rows share a page there. Each flush then moves one
// contiguous range of keys to cf_write, where these neighbouring keys share pages too.
//
// Interface:
//   YoungTable young(writer)    REQUIRES: the file has the table (sqlite_format.hpp)
//   young.make_room(rows)       moves rows to cf_write, before `rows` new rows are put
//   young.put(key, value), erase(key)
// REQUIRES: the writer is in a transaction. Errors are reported by writer.failure().
//
// Invariants: a key's row in cf_young hides its row in cf_write. An erased key is in neither table.
// Thread rule: the writer's thread.
#pragma once

#include <patina/storage/sqlite_connection.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace patina::storage {

class YoungTable {
 public:
  explicit YoungTable(SqliteConnection& writer);

  void make_room(std::size_t rows);
  void put(std::string_view key, std::string_view value);
  void erase(std::string_view key);

 private:
  std::size_t move_range(std::size_t rows_max);

  SqliteConnection& writer_;
  SqliteConnection::Statement put_, erase_, count_, select_, put_old_, erase_range_;
  std::string next_;  // the first key of the next range to move; it need not survive a restart
};

}  // namespace patina::storage
