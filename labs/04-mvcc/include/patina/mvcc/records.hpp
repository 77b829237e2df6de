// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rows of a key: a lock while a transaction is in progress, and a record for each transaction
// that was committed or rolled back. (You encode both in task 4a.)
//
//   family   key                                value
//   lock     encode_key(key)                    Lock: one a key at most
//   write    encode_version(key, commit)        Record of a put or an erase
//   write    encode_version(key, start)         Record of a rollback
//   data     encode_version(key, start)         a value of more than short_value_bytes_max bytes;
//                                               a shorter one stands in the lock and the record
//
// Invariants: a key has at most one record of a transaction; the commit timestamp of a put or an
// erase is above its start timestamp; a put without a short value has its row in `data`.
// Thread rule: value types.
// See also: TiKV's lock.rs and write.rs; Peng, Dabek, "Large-scale incremental processing using
// distributed transactions and notifications" (Percolator), OSDI 2010.
#pragma once

#include <patina/mvcc/timestamp.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::mvcc {

inline constexpr std::size_t short_value_bytes_max = 255;

enum class LockKind : std::uint8_t { put, erase };

struct Lock {
  LockKind kind{};
  std::string primary;       // the key whose lock or record decides for the whole transaction
  Timestamp start;           // of the transaction: its name
  std::uint64_t ttl_ms = 0;  // the client counts as dead this long after the time in `start` (4d)
  // The transaction commits at this timestamp or later, so reads before it need not wait (4d).
  // It is above `start`.
  Timestamp min_commit;
  std::optional<std::string> short_value;  // of a put
  // Of an async commit (4h): all other keys, in the lock on the primary key; no keys in the others.
  // None: an ordinary lock. Its bytes: async_lock.hpp.
  std::optional<std::vector<std::string>> secondaries = std::nullopt;
  friend bool operator==(const Lock&, const Lock&) = default;
};

// A transaction may lock a key before it writes to it (4g). Such a held lock is an erase that can't
// be committed: its min_commit is after every read, so readers pass it. It is its own primary.
inline bool is_held(const Lock& lock) { return lock.min_commit == newest; }

enum class RecordKind : std::uint8_t { put, erase, rollback };

struct Record {
  RecordKind kind{};
  Timestamp start;                         // of the transaction
  std::optional<std::string> short_value;  // of a put
  friend bool operator==(const Record&, const Record&) = default;
};

inline std::string_view name_of(LockKind kind) { return kind == LockKind::put ? "put" : "erase"; }
inline std::string_view name_of(RecordKind kind) {
  static constexpr std::string_view names[] = {"put", "erase", "rollback"};
  return names[static_cast<int>(kind)];
}

}  // namespace patina::mvcc
