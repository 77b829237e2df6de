// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Another first phase: it notes what stands on every key, and decides when it has seen all.
#pragma once

#include <patina/mvcc/read.hpp>
#include <patina/mvcc/step.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

struct Standing {
  const Mutation* mutation = nullptr;
  std::optional<Lock> lock;
  std::optional<Version> own;    // the transaction's record
  std::optional<Version> newer;  // the last commit of somebody else behind its start
};

inline std::vector<Standing> look_at_keys(const storage::View& view, const Prewrite& request) {
  std::vector<Standing> keys;
  for (const Mutation& mutation : request.mutations) {
    Standing key{&mutation, lock_on(view, mutation.key), std::nullopt, std::nullopt};
    const bool is_own = key.lock && key.lock->start == request.start;
    for (const Version& version :
         is_own ? std::vector<Version>() : versions_since(view, mutation.key, request.start)) {
      if (version.record.start == request.start)
        key.own = version;
      else if (version.record.kind != RecordKind::rollback && !key.newer)
        key.newer = version;
    }
    keys.push_back(std::move(key));
  }
  return keys;
}

inline Prewrite::Answer answer_to(const Prewrite& request, const std::vector<Standing>& keys) {
  Prewrite::Answer answer;
  for (const auto& [mutation, lock, own, newer] : keys) {
    if (own && own->record.kind != RecordKind::rollback) return {{}, std::nullopt, own->at};
    const std::optional<Version>& against = own ? own : newer;
    if (against)
      answer.conflict = Prewrite::Conflict{mutation->key, against->record.start, against->at};
    else if (lock && lock->start != request.start)
      answer.blockers.push_back({mutation->key, *lock});
  }
  if (answer.conflict) answer.blockers.clear();
  return answer;
}

inline Step<Prewrite::Answer> prewrite(const storage::View& view, const Prewrite& request,
                                       Timestamp newest_read) {
  const std::vector<Standing> keys = look_at_keys(view, request);
  Step<Prewrite::Answer> step{{}, answer_to(request, keys)};
  if (step.answer != Prewrite::Answer{}) return step;
  const bool is_locked = std::any_of(keys.begin(), keys.end(),
                                     [](const Standing& key) { return key.lock.has_value(); });
  if (request.is_whole && !is_locked)
    step.answer.committed = computed_after(std::max(newest_read, request.start));
  for (const Standing& key : keys) {
    if (key.lock) continue;
    const auto& [kind, name, value] = *key.mutation;
    const bool is_long = kind == LockKind::put && value.size() > short_value_bytes_max;
    const auto kept = kind == LockKind::put && !is_long ? std::optional(value) : std::nullopt;
    if (step.answer.committed) {
      const auto record = kind == LockKind::put ? RecordKind::put : RecordKind::erase;
      step.batch.put(storage::Family::write, encode_version(name, *step.answer.committed),
                     encode(Record{record, request.start, kept}));
    } else {
      const Lock lock{kind,           request.primary,   request.start,
                      request.ttl_ms, request.start + 1, kept};
      step.batch.put(storage::Family::lock, encode_key(name), encode(lock));
    }
    if (is_long) step.batch.put(storage::Family::data, encode_version(name, request.start), value);
  }
  return step;
}

}  // namespace patina::mvcc
