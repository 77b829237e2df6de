// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4h, first part: async commit, as the store sees it.
//
// In two phases a transaction is committed when its primary key is. An async commit needs no second
// phase: it is committed as soon as all its locks exist. Each lock has a `min_commit` after every
// read that was done at its key, and the latest of them is the commit timestamp. The lock on the
// primary key names all other keys: whoever wants to know what became of the transaction looks at
// each of them.
//
// Interface:
//   prewrite_async(view, request, newest_read)    a Prewrite that has `secondaries`
//   check_async(view, request)                    a CheckStatus that meets an async commit's lock
//   check_secondaries(view, request)              what the other keys say
// encode_async() and async_lock_on() write and read such locks (async_lock.hpp).
//
// Contract of prewrite_async. It does what prewrite (4c) does, except that
//   - a new lock has `min_commit` = computed_after(max(newest_read, start)), and `secondaries`:
//     those of the request on the primary key, and no keys in the locks on other keys;
//   - the answer has `min_commit`, the latest of all locks of the request, if each of them has
//     `secondaries`. Locks that stood already count as they are;
//   - if min_commit would be later than `max_commit`, new locks are ordinary ones. The answer to a
//     request with an ordinary lock has no min_commit: the transaction takes two phases.
// REQUIRES: a repeated request has no earlier `max_commit` than the first one.
// Contract of check_async. REQUIRES: the lock on the primary key is of this transaction, and has
// `secondaries`. The answer is live, with them, ttl_ms and min_commit. Nothing is written, even if
// the lock is expired: the other keys may say that the transaction is committed.
// Contract of check_secondaries, for each key:
//   a lock of this transaction with `secondaries`   locked, with its min_commit
//   another lock of this transaction                two_phase
//   a record of this transaction                    committed at its timestamp, or rolled_back
//   nothing of this transaction                     missing; but if is_overdue, it is rolled back
//                                                   (4d), so that a late prewrite is refused
// both() puts the answers for all keys together.
// Thread rule: pure functions.
// See also: TiKV's txn/actions/prewrite.rs and txn/commands/check_secondary_locks.rs.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/async_lock.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/rollback.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

// Helpers of your own go here.

inline Step<Prewrite::Answer> prewrite_async(const storage::View& view, const Prewrite& request,
                                             Timestamp newest_read) {
  static_cast<void>(view);
  static_cast<void>(request);
  static_cast<void>(newest_read);
  not_implemented("4h", "prewrite, with locks that say when the transaction commits");
}

inline Step<CheckStatus::Answer> check_async(const storage::View& view,
                                             const CheckStatus& request) {
  static_cast<void>(view);
  static_cast<void>(request);
  not_implemented("4h", "say which other keys decide about the transaction");
}

inline Step<CheckSecondaries::Answer> check_secondaries(const storage::View& view,
                                                        const CheckSecondaries& request) {
  static_cast<void>(view);
  static_cast<void>(request);
  not_implemented("4h", "look at the lock or the record on each key");
}

}  // namespace patina::mvcc
