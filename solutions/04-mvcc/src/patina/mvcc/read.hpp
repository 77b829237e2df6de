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
// BEGIN SOLUTION(4b)
// STUB:
inline Version version_under(const storage::Cursor& cursor) {
  const std::optional<VersionKey> key = decode_version(cursor.key());
  std::optional<Record> record = decode_record(cursor.value());
  PATINA_ASSERT(key.has_value(), "a row of the family `write` has a key and a timestamp");
  PATINA_ASSERT(record.has_value(), "a row of the family `write` holds a record");
  return {key->at, std::move(*record)};
}
// END SOLUTION

inline std::optional<Lock> lock_on(const storage::View& view, std::string_view key) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "get the key's row in the family `lock`");
  const std::optional<std::string> bytes = view.get(storage::Family::lock, encode_key(key));
  if (!bytes) return std::nullopt;
  std::optional<Lock> lock = decode_lock(*bytes);
  PATINA_ASSERT(lock.has_value(), "a row of the family `lock` holds a lock");
  return lock;
  // END SOLUTION
}

inline bool is_in_the_way(const Lock& lock, Timestamp at, const std::vector<Timestamp>& passes) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "say whether the lock's transaction may commit at or before `at`");
  // `min_commit` is above the lock's start, so a transaction younger than the read passes too.
  return lock.min_commit <= at &&
         std::find(passes.begin(), passes.end(), lock.start) == passes.end();
  // END SOLUTION
}

// REQUIRES: `cursor` is of the family `write`. If there is such a version, the cursor ends on it.
inline std::optional<Version> seek_version(storage::Cursor& cursor, std::string_view key,
                                           Timestamp at) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "seek to the newest record at or before `at`, past rollbacks");
  const std::string prefix = encode_key(key);
  for (cursor.seek(encode_version(key, at)); cursor.is_valid() && cursor.key().starts_with(prefix);
       cursor.next()) {
    Version version = version_under(cursor);
    if (version.record.kind != RecordKind::rollback) return version;
  }
  return std::nullopt;
  // END SOLUTION
}

inline std::vector<Version> versions_since(const storage::View& view, std::string_view key,
                                           Timestamp moment) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "collect the records from the newest down to `moment`");
  std::vector<Version> versions;
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(storage::Family::write);
  const std::string prefix = encode_key(key);
  for (cursor->seek(prefix); cursor->is_valid() && cursor->key().starts_with(prefix);
       cursor->next()) {
    Version version = version_under(*cursor);
    if (version.at < moment) break;
    versions.push_back(std::move(version));
  }
  return versions;
  // END SOLUTION
}

// REQUIRES: `record` is the record of a put.
inline std::string value_of(const storage::View& view, std::string_view key, const Record& record) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "take the short value, or get the row in the family `data`");
  PATINA_ASSERT(record.kind == RecordKind::put, "only a put has a value");
  if (record.short_value) return *record.short_value;
  std::optional<std::string> value =
      view.get(storage::Family::data, encode_version(key, record.start));
  PATINA_ASSERT(value || view.failure(), "a put without a short value has its row in `data`");
  return std::move(value).value_or("");
  // END SOLUTION
}

inline Get::Answer read(const storage::View& view, const Get& get) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "look for a lock in the way, and then for the value");
  const std::optional<Lock> lock = lock_on(view, get.key);
  const bool is_undecided = get.at == newest && lock && lock->primary == get.key;
  if (lock && !is_undecided && is_in_the_way(*lock, get.at, get.passes))
    return {std::nullopt, Blocker{get.key, *lock}};
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(storage::Family::write);
  const std::optional<Version> version = seek_version(*cursor, get.key, get.at);
  if (!version || version->record.kind == RecordKind::erase) return {};
  return {value_of(view, get.key, version->record), std::nullopt};
  // END SOLUTION
}

}  // namespace patina::mvcc
