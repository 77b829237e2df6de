// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/prewrite_findings.hpp>

#include <algorithm>

namespace testkit::mvcc {

using patina::mvcc::Prewrite;
using patina::mvcc::Timestamp;

// Classifies one key of a Prewrite. The cases are in the contract's order, and the first case that
// matches decides.
void PrewriteFindings::add(const KeyHistory& key, Timestamp start) {
  if (key.is_locked_by(start)) {
    has_own_lock = true;
  } else if (key.commit_of(start) != nullptr) {
    committed = key.commit_of(start)->at;
  } else if (key.record_of(start) != nullptr) {
    conflicts.push_back({key.name, start, start});
  } else {
    for (const auto& [at, record] : key.records)
      if (at > start && record.kind != patina::mvcc::RecordKind::rollback)
        conflicts.push_back({key.name, record.start, at});
    if (key.lock) blockers.push_back({key.name, *key.lock});
  }
}

// Returns the correct answer that is closest to `given`. Fields that a client ignores are copied
// from `given`: the blockers if there is a conflict, and the `secondaries` of a blocker's lock.
Prewrite::Answer PrewriteFindings::nearest_to(const Prewrite::Answer& given) const {
  if (committed) return {{}, std::nullopt, committed};
  for (const Prewrite::Conflict& conflict : conflicts)
    if (conflict == given.conflict) return {given.blockers, conflict, std::nullopt};
  if (!conflicts.empty()) return {{}, conflicts.front(), std::nullopt};
  Prewrite::Answer blocked{blockers, std::nullopt, std::nullopt};
  for (std::size_t i = 0; i < std::min(blockers.size(), given.blockers.size()); ++i)
    blocked.blockers[i].lock.secondaries = given.blockers[i].lock.secondaries;
  return blocked;
}

// Adds the expected lock to the model. The contract allows start + 1 or start + 2 as its
// min_commit, so the model takes whichever of the two the learner's batch has.
void add_ordinary_lock(KeyHistory& key, const Prewrite& request,
                       const patina::storage::Batch& batch) {
  const auto written = DrawnHistory::lock_in(batch, key.name);
  const bool is_two_later = written && written->min_commit == request.start + 2;
  const Timestamp min_commit = request.start + (is_two_later ? 2 : 1);
  key.add_lock({{}, request.primary, request.start, request.ttl_ms, min_commit, {}}, key.written);
}

}  // namespace testkit::mvcc
