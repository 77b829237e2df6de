// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4d: Rollback, which makes sure that a transaction never commits on some keys.
//
// Interface: rollback(view, request).
//
// Contract, for each key:
//   a lock of this transaction             the lock goes, with the long value that belongs to it,
//                                          and a rollback record is written at `start`
//   a put or erase of this transaction     too late: answer `committed`, and write nothing at all
//   a rollback of this transaction         it was done before
//   nothing of this transaction            a rollback record at `start`: its prewrite may still be
//                                          under way, and must be refused when it arrives
// Locks and records of other transactions stay as they are.
// A rollback record never overwrites another transaction's commit: docs/decisions/0030.
// Work: a few rows for each key, and at most one record that is older than `start`. If nothing
// changes, the batch is empty.
// Cost: the work for a key does not grow with the number of keys in the request.
// Thread rule: a pure function of the view.
// See also: TiKV's txn/actions/cleanup.rs and check_txn_status.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/step.hpp>

#include <optional>
#include <string>

namespace patina::mvcc {

// What became of the transaction on this key: its record, and when. None: nothing has yet.
inline std::optional<Version> outcome_on(const storage::View& view, const std::string& key,
                                         Timestamp start) {
  not_implemented("4d", "find the record of the transaction");
}

inline Step<Rollback::Answer> rollback(const storage::View& view, const Rollback& request) {
  not_implemented("4d", "remove the transaction's locks, and leave a record on every key");
}

}  // namespace patina::mvcc
