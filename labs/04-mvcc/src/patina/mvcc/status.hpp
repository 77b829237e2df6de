// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4d: CheckStatus and Heartbeat, both about the lock on a transaction's primary key.
//
// Interface:
//   is_expired(lock, now)              has the lock outlived its time to live?
//   check_status(view, request)        asked by whoever met one of the transaction's locks
//   heartbeat(view, request)           sent by its client
//
// Contract of check_status, for the primary key:
//   a lock of the transaction, expired      roll it back; answer rolled_back
//   a lock of the transaction, alive        live. If `reader` >= its min_commit, raise min_commit
//                                           above `reader`, who may then ignore the locks
//   a put or erase of the transaction       committed, at `commit`
//   a rollback of the transaction           rolled_back
//   nothing of the transaction, is_overdue  roll it back, so that a late prewrite is refused
//   nothing of the transaction              unknown
//   - no commit can come after a reader at `newest`, so do not raise min_commit for it;
//   - the age of a lock is counted in milliseconds: those of `now` less those of its start. At
//     exactly ttl_ms it is still alive. `now` may be before the start, because the lock may be
//     newer than the caller's timestamp: then the lock is alive. ttl_ms may be any 64-bit number.
// Contract of heartbeat: the time to live of the transaction's lock grows to `ttl_ms`, and never
// shrinks. Somebody else's lock is left alone.
// Work: a few rows for each key, and at most one record that is older than `start`. If nothing
// changes, the batch is empty.
// Thread rule: pure functions.
// See also: TiKV's txn/actions/check_txn_status.rs and txn/commands/txn_heart_beat.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/rollback.hpp>

#include <algorithm>
#include <optional>

namespace patina::mvcc {

inline bool is_expired(const Lock& lock, Timestamp now) {
  not_implemented("4d", "compare the age of the lock with its time to live");
}

inline Step<CheckStatus::Answer> check_status(const storage::View& view,
                                              const CheckStatus& request) {
  not_implemented("4d", "say what became of the transaction, and decide it if it is dead");
}

inline Step<Heartbeat::Answer> heartbeat(const storage::View& view, const Heartbeat& request) {
  not_implemented("4d", "let the lock on the primary key live longer");
}

}  // namespace patina::mvcc
