// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/async_fate.hpp>

#include <patina/mvcc/async_lock.hpp>

#include <algorithm>

namespace testkit::mvcc {

using patina::mvcc::Timestamp;

AsyncFate fate_of(const patina::storage::View& view, const patina::mvcc::Prewrite& request) {
  AsyncFate fate;
  Timestamp latest;
  for (const patina::mvcc::Mutation& mutation : request.mutations) {
    const bool is_primary = mutation.key == request.primary;
    const auto lock = patina::mvcc::async_lock_on(view, mutation.key);
    if (lock && lock->start == request.start) {
      ++(lock->secondaries ? fate.async_locks : fate.ordinary_locks);
      latest = std::max(latest, lock->min_commit);
      if (is_primary) fate.primary_lock = lock;
      continue;
    }
    std::optional<patina::mvcc::Version> own;
    for (const auto& version : patina::mvcc::versions_since(view, mutation.key, request.start))
      if (version.record.start == request.start) own = version;
    if (!own) {
      ++fate.missing;
      if (lock) ++fate.blocked;
    } else if (own->record.kind == patina::mvcc::RecordKind::rollback) {
      ++fate.rollbacks;
      fate.is_primary_rolled_back |= is_primary;
    } else {
      ++fate.commits;
      fate.is_primary_committed |= is_primary;
      fate.has_two_timestamps |= fate.committed && *fate.committed != own->at;
      fate.committed = own->at;
    }
  }
  if (fate.async_locks == request.mutations.size()) fate.committed = latest;
  return fate;
}

Kinds AsyncFate::kinds() const {
  const std::size_t locks = async_locks + ordinary_locks;
  return {{"no key is locked yet", locks + commits + rollbacks == 0},
          {"only the primary key is missing", !primary_lock && missing == 1 && locks > 0},
          {"a secondary key is missing", primary_lock && missing > 0},
          {"another transaction's lock", blocked > 0},
          {"all locks are async", committed && commits == 0},
          {"one key, with an async lock", committed && commits == 0 && async_locks == 1},
          {"an ordinary primary lock", primary_lock && !primary_lock->secondaries},
          {"an ordinary secondary lock",
           primary_lock && primary_lock->secondaries && ordinary_locks > 0},
          {"only a secondary key is committed", primary_lock && commits > 0},
          {"only a secondary key is rolled back", primary_lock && rollbacks > 0},
          {"the primary key is committed", is_primary_committed},
          {"the primary key is rolled back", is_primary_rolled_back}};
}

}  // namespace testkit::mvcc
