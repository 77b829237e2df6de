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
// BEGIN SOLUTION(4h)
// STUB:
// The batch of a prewrite, with locks of an async commit.
inline storage::Batch with_async_locks(const storage::Batch& batch, const Prewrite& request,
                                       Timestamp min_commit) {
  storage::Batch async;
  for (const storage::Change& change : batch.changes()) {
    std::string value = change.value.value();  // a prewrite erases nothing
    if (change.family == storage::Family::lock) {
      Lock lock = decode_lock(value).value();
      lock.min_commit = min_commit;
      lock.secondaries.emplace();
      if (change.key == encode_key(request.primary)) lock.secondaries = request.secondaries;
      value = encode_async(lock);
    }
    async.put(change.family, change.key, std::move(value));
  }
  return async;
}
// END SOLUTION

inline Step<Prewrite::Answer> prewrite_async(const storage::View& view, const Prewrite& request,
                                             Timestamp newest_read) {
  // BEGIN SOLUTION(4h)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: static_cast<void>(newest_read);
  // STUB: not_implemented("4h", "prewrite, with locks that say when the transaction commits");
  Step<Prewrite::Answer> step = prewrite(view, request, newest_read);
  Prewrite::Answer& answer = step.answer;
  if (answer.committed || answer.conflict || !answer.blockers.empty()) return step;
  const Timestamp computed = computed_after(std::max(newest_read, request.start));
  const bool is_in_time = computed <= request.max_commit;
  if (is_in_time) step.batch = with_async_locks(step.batch, request, computed);
  Timestamp latest;
  for (const Mutation& mutation : request.mutations) {
    const std::optional<Lock> lock = async_lock_on(view, mutation.key);
    const bool is_new = !lock || lock->start != request.start;
    if (is_new ? !is_in_time : !lock->secondaries) return step;
    latest = std::max(latest, is_new ? computed : lock->min_commit);
  }
  answer.min_commit = latest;
  return step;
  // END SOLUTION
}

inline Step<CheckStatus::Answer> check_async(const storage::View& view,
                                             const CheckStatus& request) {
  // BEGIN SOLUTION(4h)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: not_implemented("4h", "say which other keys decide about the transaction");
  const std::optional<Lock> lock = async_lock_on(view, request.primary);
  PATINA_ASSERT(lock && lock->secondaries, "an async commit has locked its primary key");
  return {{}, {CheckStatus::State::live, {}, lock->ttl_ms, lock->min_commit, lock->secondaries}};
  // END SOLUTION
}

inline Step<CheckSecondaries::Answer> check_secondaries(const storage::View& view,
                                                        const CheckSecondaries& request) {
  // BEGIN SOLUTION(4h)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: not_implemented("4h", "look at the lock or the record on each key");
  using State = CheckSecondaries::State;
  Step<CheckSecondaries::Answer> step;
  for (const std::string& key : request.keys) {
    CheckSecondaries::Answer found{State::missing, {}};
    const std::optional<Lock> lock = async_lock_on(view, key);
    if (lock && lock->start == request.start) {
      found = {lock->secondaries ? State::locked : State::two_phase, lock->min_commit};
    } else if (const std::optional<Version> outcome = outcome_on(view, key, request.start)) {
      const bool is_rolled_back = outcome->record.kind == RecordKind::rollback;
      found = {is_rolled_back ? State::rolled_back : State::committed, outcome->at};
    } else if (request.is_overdue) {
      step.batch.add(rollback(view, {request.start, {key}}).batch);
      found.state = State::rolled_back;
    }
    step.answer = both(step.answer, found);
  }
  return step;
  // END SOLUTION
}

}  // namespace patina::mvcc
