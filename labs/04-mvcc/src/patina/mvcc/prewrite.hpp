// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4c: Prewrite, the first phase of a transaction.
//
// Interface: prewrite(view, request, newest_read). newest_read is the highest timestamp at which
// this store has served a read.
//
// Contract, for each key: go through these cases from above, and do what the first that fits says.
//   a lock of this transaction             it was prewritten before: the lock stays as it is
//   a put or erase of this transaction     answer only `committed`, with that record's timestamp
//   a rollback of this transaction         conflict with itself: it may never be committed
//   somebody else's put or erase is newer  conflict
//   than `start`
//   a lock of somebody else                blocker
//   none of these                          the key may be locked
// Rollbacks of others are no conflict. The answer names one conflict, or if there is none all
// blockers in the order of the mutations, so that the client can ask about all of them at once.
// With a conflict or a blocker on any key nothing is written. Otherwise each key gets its lock,
// with `min_commit` one later than `start` (or two, the next timestamp that a client can get).
// A value of more than short_value_bytes_max bytes goes to the row encode_version(key, start).
//
// One phase: if is_whole, and no key has a lock of this transaction yet, records are written
// instead of locks, all at computed_after(max(newest_read, start)). That is after every earlier
// read, so no snapshot changes once it was read.
// Nobody commits at exactly `start` (timestamp.hpp), so that case needs no thought.
// Invariant: a key gets at most one record of a transaction, however often requests arrive.
// Work: a few rows for each key, and at most one record that is older than `start`. If nothing
// changes, the batch is empty.
// Cost: the work for a key does not grow with the number of keys in the request.
// Thread rule: a pure function of the view.
// See also: TiKV's txn/actions/prewrite.rs; Percolator, section 2.2, "Transactions".
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/step.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

// Helpers of your own go here.

inline Step<Prewrite::Answer> prewrite(const storage::View& view, const Prewrite& request,
                                       Timestamp newest_read) {
  not_implemented("4c", "look at every key, and then lock all of them or none");
}

}  // namespace patina::mvcc
