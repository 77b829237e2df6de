// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4b: the value of a key at a timestamp, and helpers that look at one key.
//
// Interface:
//   read(view, get)                    the answer to a Get
//   lock_on(view, key)                 the lock on the key, if there is one
//   is_in_the_way(lock, at, passes)    does this lock block a read at `at`?
//   seek_version(cursor, key, at)      the newest put or erase of the key at or before `at`
//   versions_since(view, key, moment)  all records of the key at or after `moment`, newest first
//   value_of(view, key, record)        the value that a put has written
// Scans (4b), both phases (4c) and the requests about dead clients (4d) use these functions too.
//
// Contract:
//   - a lock is in the way, and blocks the read, if its transaction may commit at or before `at`. A
//     transaction commits at its lock's `min_commit` or later. A reader ignores the locks of the
//     transactions in `passes`: it knows that they commit after `at`, or never;
//   - a Get at `newest` asks for everything that is committed. It also ignores a lock on the
//     transaction's primary key: while this lock exists, the transaction is not committed. A lock
//     on another key blocks the Get, because its transaction may be committed already. At `newest`,
//     is_in_the_way and a Scan may pass a held lock (records.hpp), or report it;
//   - a rollback record says nothing about the value: the record before it decides. After an erase
//     the key has no value;
//   - seek_version needs one seek, however many versions are newer than `at`. versions_since reads
//     at most one record that is older than `moment`.
// encode() has written every row. If a row can't be decoded, this is a bug, so assert it. But a
// view that has failed gives no more rows (engine.hpp). This is not a bug: any answer will do then,
// because no client gets it. If the row of a long value is missing in a view that has not failed,
// this is a bug too: assert it.
// Thread rule: pure functions of the view.
// See also: TiKV's mvcc/reader/point_getter.rs; Percolator, section 2.2, "Transactions".
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/requests.hpp>
#include <patina/storage/engine.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::mvcc {

// A record, and the timestamp in its row's key: the commit timestamp of a put or an erase, and the
// start timestamp of a rollback.
struct Version {
  Timestamp at;
  Record record;
  friend bool operator==(const Version&, const Version&) = default;
};

// Helpers of your own go here.

inline std::optional<Lock> lock_on(const storage::View& view, std::string_view key) {
  not_implemented("4b", "get the key's row in the family `lock`");
}

inline bool is_in_the_way(const Lock& lock, Timestamp at, const std::vector<Timestamp>& passes) {
  not_implemented("4b", "say whether the lock's transaction may commit at or before `at`");
}

// REQUIRES: `cursor` is of the family `write`. If there is such a version, the cursor ends on it.
inline std::optional<Version> seek_version(storage::Cursor& cursor, std::string_view key,
                                           Timestamp at) {
  not_implemented("4b", "seek to the newest record at or before `at`, past rollbacks");
}

inline std::vector<Version> versions_since(const storage::View& view, std::string_view key,
                                           Timestamp moment) {
  not_implemented("4b", "collect the records from the newest down to `moment`");
}

// REQUIRES: `record` is the record of a put.
inline std::string value_of(const storage::View& view, std::string_view key, const Record& record) {
  not_implemented("4b", "take the short value, or get the row in the family `data`");
}

inline Get::Answer read(const storage::View& view, const Get& get) {
  not_implemented("4b", "look for a lock in the way, and then for the value");
}

}  // namespace patina::mvcc
