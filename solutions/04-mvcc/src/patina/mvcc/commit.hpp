// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4c: Commit, the second phase of a transaction.
//
// Interface: commit(view, request).
//
// Contract, for each key:
//   a lock of this transaction,            too_early, with the lock's min_commit
//     min_commit later than `commit`
//   a lock of this transaction             it becomes a record at `commit`, and the lock goes
//   no such lock, a put or erase of this   committed: this request came before, or somebody else
//     transaction                          has finished the transaction
//   no such lock, a rollback or nothing    rolled_back
// The first key that is not committed decides the answer. Write nothing unless every key can be
// committed. A lock or record of another transaction is never touched, and proves nothing.
// A key may be named twice.
// Invariant: the commit timestamp of a record is above its start timestamp; min_commit sees to it.
// Work: a few rows for each key, and at most one record that is older than `start`. If nothing
// changes, the batch is empty. A long value stays in its row, and is not written again.
// Cost: the work for a key does not grow with the number of keys in the request.
// Thread rule: a pure function of the view.
// See also: TiKV's txn/actions/commit.rs; Percolator, section 2.2, "Transactions".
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
// BEGIN SOLUTION(4c)
// STUB:
inline bool is_committed_on(const storage::View& view, const std::string& key, Timestamp start) {
  const std::vector<Version> versions = versions_since(view, key, start);
  return std::any_of(versions.begin(), versions.end(), [&](const Version& version) {
    return version.record.start == start && version.record.kind != RecordKind::rollback;
  });
}
// END SOLUTION

inline Step<Commit::Answer> commit(const storage::View& view, const Commit& request) {
  // BEGIN SOLUTION(4c)
  // STUB: not_implemented("4c", "turn each lock of the transaction into a record at `commit`");
  Step<Commit::Answer> step;
  for (const std::string& key : request.keys) {
    std::optional<Lock> lock = lock_on(view, key);
    if (!lock || lock->start != request.start) {
      if (is_committed_on(view, key, request.start)) continue;
      return {{}, {Commit::Outcome::rolled_back, {}}};
    }
    if (request.commit < lock->min_commit)
      return {{}, {Commit::Outcome::too_early, lock->min_commit}};
    const auto kind = lock->kind == LockKind::put ? RecordKind::put : RecordKind::erase;
    const Record record{kind, request.start, std::move(lock->short_value)};
    step.batch.put(storage::Family::write, encode_version(key, request.commit), encode(record));
    step.batch.erase(storage::Family::lock, encode_key(key));
  }
  return step;
  // END SOLUTION
}

}  // namespace patina::mvcc
