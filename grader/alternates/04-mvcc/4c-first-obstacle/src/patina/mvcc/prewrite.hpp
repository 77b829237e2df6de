// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4c: Prewrite, the first phase of a transaction.
//
// Interface: prewrite(view, request, newest_read). No read was ever done here at a moment behind
// newest_read.
//
// Contract, for each key; what the first row that fits says is done:
//   a lock of this transaction stands      it was prewritten before: the lock stays as it is
//   a put or erase of this transaction     answer only `committed`, with that record's moment
//   a rollback of this transaction         conflict with itself: it may never be committed
//   somebody else's put or erase is newer  conflict
//   than `start`
//   a lock of somebody else stands         blocker
//   nothing of all that                    the key may be locked
// Rollbacks of others are no conflict. With a conflict or a blocker on any key nothing is written.
// Otherwise each key gets its lock, with `min_commit` just behind `start`. A value of more than
// short_value_bytes_max bytes goes to a row of its own, at `start`.
//
// One phase: if is_whole, and no key has a lock of this transaction yet, records are written
// instead of locks, all at computed_after(max(newest_read, start)). So no reader who was here
// before sees its past change.
// Invariant: a key gets at most one record of a transaction, however often requests arrive.
// Thread rule: a pure function of the view.
// See also: TiKV's txn/actions/prewrite.rs; Percolator, section 2.2, "Transactions".
#pragma once

#include <patina/mvcc/read.hpp>
#include <patina/mvcc/step.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

inline std::optional<std::string> stored(storage::Batch& batch, Timestamp start,
                                         const Mutation& mutation) {
  if (mutation.kind == LockKind::erase) return std::nullopt;
  if (mutation.value.size() <= short_value_bytes_max) return mutation.value;
  batch.put(storage::Family::data, encode_version(mutation.key, start), mutation.value);
  return std::nullopt;
}

inline std::optional<Prewrite::Answer> outcome_of(const storage::View& view,
                                                  const Prewrite& request) {
  for (const Mutation& mutation : request.mutations)
    for (const Version& version : versions_since(view, mutation.key, request.start)) {
      if (version.record.start != request.start) continue;
      Prewrite::Answer answer;
      if (version.record.kind == RecordKind::rollback)
        answer.conflict = Prewrite::Conflict{mutation.key, request.start, request.start};
      else
        answer.committed = version.at;
      return answer;
    }
  return std::nullopt;
}

// A commit of somebody else since the start, on any key.
inline std::optional<Prewrite::Conflict> conflict_with(const storage::View& view,
                                                       const Prewrite& request) {
  const auto cursor = view.cursor(storage::Family::write);
  for (const Mutation& mutation : request.mutations) {
    const std::optional<Lock> lock = lock_on(view, mutation.key);
    if (lock && lock->start == request.start) continue;
    const std::optional<Version> last = seek_version(*cursor, mutation.key, newest);
    if (last && last->at > request.start)
      return Prewrite::Conflict{mutation.key, last->record.start, last->at};
  }
  return std::nullopt;
}

inline Step<Prewrite::Answer> prewrite(const storage::View& view, const Prewrite& request,
                                       Timestamp newest_read) {
  if (std::optional<Prewrite::Answer> outcome = outcome_of(view, request))
    return {{}, std::move(*outcome)};
  Prewrite::Answer answer;
  answer.conflict = conflict_with(view, request);
  if (answer.conflict) return {{}, std::move(answer)};
  bool is_one_phase = request.is_whole;
  for (const Mutation& mutation : request.mutations) {
    const std::optional<Lock> lock = lock_on(view, mutation.key);
    if (lock) is_one_phase = false;
    if (lock && lock->start != request.start) answer.blockers.push_back({mutation.key, *lock});
  }
  if (!answer.blockers.empty()) return {{}, std::move(answer)};
  Step<Prewrite::Answer> step;
  const Timestamp commit = computed_after(std::max(newest_read, request.start));
  for (const Mutation& mutation : request.mutations) {
    if (lock_on(view, mutation.key)) continue;
    std::optional<std::string> value = stored(step.batch, request.start, mutation);
    if (is_one_phase) {
      const auto kind = mutation.kind == LockKind::put ? RecordKind::put : RecordKind::erase;
      step.batch.put(storage::Family::write, encode_version(mutation.key, commit),
                     encode(Record{kind, request.start, std::move(value)}));
    } else {
      step.batch.put(storage::Family::lock, encode_key(mutation.key),
                     encode(Lock{mutation.kind, request.primary, request.start, request.ttl_ms,
                                 request.start + 2, std::move(value)}));
    }
  }
  if (is_one_phase) step.answer.committed = commit;
  return step;
}

}  // namespace patina::mvcc
