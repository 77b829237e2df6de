// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4d: Resolve, which does to leftover locks what was decided on the primary key.
//
// Interface: resolve(view, request).
//
// Contract:
//   - a key with a lock of the transaction is committed at `commit`, or rolled back if there is
//     none. The rows afterwards are those that Commit and Rollback leave;
//   - any other key stays as it is: somebody else has resolved it already. A key may be named
//     twice.
// Work: a few rows for each key, and at most one record that is older than `start`. If nothing
// changes, the batch is empty.
// Cost: the work for a key does not grow with the number of keys in the request.
// Thread rule: a pure function of the view.
// See also: TiKV's txn/commands/resolve_lock.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/rollback.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patina::mvcc {

inline Step<Resolve::Answer> resolve(const storage::View& view, const Resolve& request) {
  not_implemented("4d", "commit or roll back the keys that the transaction has locked");
}

}  // namespace patina::mvcc
