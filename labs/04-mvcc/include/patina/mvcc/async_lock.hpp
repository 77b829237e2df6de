// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The lock of an async commit (4h) in bytes: what encode() of task 4a writes, and after it the
// field that came later. The rules of 4a to 4e read such a lock as an ordinary one.
//
// Interface:
//   encode_async(lock)              the bytes, with `secondaries`
//   async_lock_on(view, key)        the lock on the key, with `secondaries` if it has them
//   is_async_on(view, key, start)   is there a lock with them, of this transaction?
//   keep_secondaries(view, batch)   the batch; a lock that it writes anew keeps its `secondaries`
//   newest_blocker(view, get)       the lock that a Get at `newest` may not pass
// Thread rule: pure functions.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/mvcc/read.hpp>
#include <patina/storage/batch.hpp>
#include <patina/storage/bytes_io.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::mvcc {

std::string encode_async(const Lock& lock);

std::optional<Lock> async_lock_on(const storage::View& view, std::string_view key);

// Has this transaction locked the key by async commit?
bool is_async_on(const storage::View& view, std::string_view key, Timestamp start);

// For rules that know no async commit, and write a lock with another time to live.
storage::Batch keep_secondaries(const storage::View& view, const storage::Batch& batch);

// As long as an ordinary lock is on its primary key, the transaction is not committed: so a Get
// at `newest` passes it (4b). An async commit may be committed while all its locks exist.
std::optional<Blocker> newest_blocker(const storage::View& view, const Get& get);

}  // namespace patina::mvcc
