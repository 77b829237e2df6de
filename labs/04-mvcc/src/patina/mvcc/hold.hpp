// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4g, first part: the rules of held locks, which a transaction takes before it writes.
//
// Interface:
//   hold(view, request)                           locks a key, and tells its newest value
//   release(view, request)                        lets go
//   prewrite_held(view, request, newest_read)     a Prewrite of a transaction that may hold keys
// is_held() (records.hpp) tells a held lock from others. Such a lock is an erase, is its own
// primary, and has the min_commit `newest`. So the rules of 4b to 4d do the right thing with it as
// they are: readers pass it, other writers are blocked, and it can outlive its time to live.
//
// Contract of hold: go through these cases from above, and do what the first that fits says.
//   a held lock of this transaction           held: it came before. Its time to live may grow
//   another lock of this transaction          ended: the transaction is being committed
//   a record of this transaction              ended
//   a lock of somebody else                   blocked
//   a put or erase newer than `for_update`    changed
//   nothing of all that                       held, with a new lock
// A lock lives request.ttl_ms from `for_update` on. But a Lock counts from the start of its
// transaction, which may have waited long since then.
//
// Contract of release: the held locks of the transaction go. No record is written, and a lock that
// was prewritten stays: it may belong to a transaction that is committed.
//
// Contract of prewrite_held: a key with a held lock of the transaction gets a lock with the new
// value instead. What was committed there since `start` is no conflict: the transaction has seen
// it. All other keys are treated as prewrite (4c) does. Still all keys are locked or none, and
// nothing is committed in one phase. A reader may have been told that it can pass a held lock: so
// the new one commits after newest_read, and after request.for_update. Thread rule: pure
// functions of the view. See also: TiKV's txn/actions/acquire_pessimistic_lock.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/step.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace patina::mvcc {

// Helpers of your own go here.

inline Step<Hold::Answer> hold(const storage::View& view, const Hold& request) {
  static_cast<void>(view);
  static_cast<void>(request);
  not_implemented("4g", "lock the key, unless one of the cases above forbids it");
}

inline Step<Release::Answer> release(const storage::View& view, const Release& request) {
  static_cast<void>(view);
  static_cast<void>(request);
  not_implemented("4g", "remove the held locks of the transaction, and no others");
}

inline Step<Prewrite::Answer> prewrite_held(const storage::View& view, const Prewrite& request,
                                            Timestamp newest_read) {
  static_cast<void>(view);
  static_cast<void>(request);
  static_cast<void>(newest_read);
  not_implemented("4g", "turn held locks into locks with values, and prewrite the rest");
}

}  // namespace patina::mvcc
