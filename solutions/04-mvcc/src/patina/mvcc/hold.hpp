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
// BEGIN SOLUTION(4g)
// STUB:
inline std::optional<std::string> newest_value(const storage::View& view, const std::string& key) {
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(storage::Family::write);
  const std::optional<Version> version = seek_version(*cursor, key, newest);
  if (!version || version->record.kind == RecordKind::erase) return std::nullopt;
  return value_of(view, key, version->record);
}

// Why the transaction can't have the key; none: it can.
inline std::optional<Hold::Answer> obstacle(const storage::View& view, const Hold& request,
                                            const std::optional<Lock>& lock) {
  Hold::Answer answer;
  for (const auto& [at, record] : versions_since(view, request.key, request.start)) {
    // Whoever has locked the key since. (Mutant 4g-holds-after-the-end.)
    if (record.start == request.start) return Hold::Answer{Hold::Outcome::ended, {}, {}, {}, {}};
    if (record.kind != RecordKind::rollback) answer.committed = std::max(answer.committed, at);
  }
  if (lock) {
    answer = {Hold::Outcome::blocked, {}, Blocker{request.key, *lock}, {}, {}};
    return answer;
  }
  answer.outcome = Hold::Outcome::changed;
  return answer.committed > request.for_update ? std::optional(answer) : std::nullopt;
}
// END SOLUTION

inline Step<Hold::Answer> hold(const storage::View& view, const Hold& request) {
  // BEGIN SOLUTION(4g)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: not_implemented("4g", "lock the key, unless one of the cases above forbids it");
  const std::uint64_t ttl_ms =
      milliseconds_of(request.for_update) - milliseconds_of(request.start) + request.ttl_ms;
  std::optional<Lock> lock = lock_on(view, request.key);
  const bool is_own = lock && lock->start == request.start;
  if (is_own && !is_held(*lock)) return {{}, {Hold::Outcome::ended, {}, {}, {}, {}}};
  if (!is_own) {
    if (auto answer = obstacle(view, request, lock)) return {{}, std::move(*answer)};
    lock = Lock{LockKind::erase, request.key, request.start, ttl_ms, newest, std::nullopt};
  }
  lock->ttl_ms = std::max(lock->ttl_ms, ttl_ms);
  Step<Hold::Answer> step;
  step.batch.put(storage::Family::lock, encode_key(request.key), encode(*lock));
  step.answer.value = newest_value(view, request.key);
  return step;
  // END SOLUTION
}

inline Step<Release::Answer> release(const storage::View& view, const Release& request) {
  // BEGIN SOLUTION(4g)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: not_implemented("4g", "remove the held locks of the transaction, and no others");
  Step<Release::Answer> step;
  for (const std::string& key : request.keys) {
    const std::optional<Lock> lock = lock_on(view, key);
    if (lock && lock->start == request.start && is_held(*lock))
      step.batch.erase(storage::Family::lock, encode_key(key));
  }
  return step;
  // END SOLUTION
}

inline Step<Prewrite::Answer> prewrite_held(const storage::View& view, const Prewrite& request,
                                            Timestamp newest_read) {
  // BEGIN SOLUTION(4g)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: static_cast<void>(newest_read);
  // STUB: not_implemented("4g", "turn held locks into locks with values, and prewrite the rest");
  storage::Batch turned;
  Prewrite rest = request;
  rest.mutations.clear();
  rest.is_whole = false;
  const Timestamp seen = std::max({request.start, request.for_update, newest_read});
  for (const Mutation& mutation : request.mutations) {
    const std::optional<Lock> held = lock_on(view, mutation.key);
    if (!held || held->start != request.start || !is_held(*held)) {
      rest.mutations.push_back(mutation);
      continue;
    }
    Lock lock{mutation.kind, request.primary, request.start, request.ttl_ms, seen + 1, {}};
    if (mutation.kind == LockKind::put && mutation.value.size() <= short_value_bytes_max)
      lock.short_value = mutation.value;
    else if (mutation.kind == LockKind::put)
      turned.put(storage::Family::data, encode_version(mutation.key, request.start),
                 mutation.value);
    turned.put(storage::Family::lock, encode_key(mutation.key), encode(lock));
  }
  Step<Prewrite::Answer> step = prewrite(view, rest, newest_read);
  if (step.answer == Prewrite::Answer{}) step.batch.add(std::move(turned));
  return step;
  // END SOLUTION
}

}  // namespace patina::mvcc
