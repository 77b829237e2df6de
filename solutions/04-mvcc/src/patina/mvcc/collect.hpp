// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4j, first part: the rules of garbage collection.
//
// Interface:
//   is_too_late(request, safepoint)    must a store with this safepoint refuse the request?
//   collect(view, request)             one page of one step
//
// Versions before the safepoint go. So what needs them must be refused, for ever:
//   Get, Scan                    at a timestamp before the safepoint
//   Prewrite, Commit, Rollback,  of a transaction that began at or before it: the record that would
//   Hold                         tell its outcome may be gone
// All other requests are served: others settle the locks of such transactions with them.
//
// Contract of collect:
//   close     writes the safepoint (safepoint.hpp), and never an earlier one than the view has
//   locks     tells the locks of transactions that began at or before the safepoint
//   remove    of each key, the newest put or erase at or before the safepoint stays: a read at the
//             safepoint needs it. Everything older goes, and so do rollbacks at or before the
//             safepoint. Long values go with their records. If the version that stays is an erase,
//             it goes as well, but last: as long as an older version is there, the erase hides it
//   - `locks` and `remove` begin at request.begin, and look at about request.limit rows. If more is
//     to do, `next` says where to go on. That may be the same key again: a key can have more
//     versions than fit into one page. Versions that are newer than the safepoint need not count
//     as rows. It is better to seek past them, because a key may have very many;
//   - a page does some work even if the limit is 1. So whoever asks on and on comes to the end.
// Thread rule: pure functions.
// See also: TiKV's txn/actions/gc.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/mvcc/step.hpp>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace patina::mvcc {

inline bool is_too_late(const Request& request, Timestamp safepoint) {
  // BEGIN SOLUTION(4j)
  // STUB: static_cast<void>(request);
  // STUB: static_cast<void>(safepoint);
  // STUB: not_implemented("4j", "refuse what needs versions from before the safepoint");
  if (const auto* const get = std::get_if<Get>(&request)) return get->at < safepoint;
  if (const auto* const scan = std::get_if<Scan>(&request)) return scan->at < safepoint;
  // "At" the safepoint too: its rollback record would stand there. (Mutant 4j-late-prewrite.)
  if (const auto* const asked = std::get_if<Prewrite>(&request)) return asked->start <= safepoint;
  if (const auto* const asked = std::get_if<Commit>(&request)) return asked->start <= safepoint;
  if (const auto* const asked = std::get_if<Rollback>(&request)) return asked->start <= safepoint;
  if (const auto* const asked = std::get_if<Hold>(&request)) return asked->start <= safepoint;
  return false;
  // END SOLUTION
}

// Helpers of your own go here.
// BEGIN SOLUTION(4j)
// STUB:
inline Collect::Answer old_locks(const storage::View& view, const Collect& asked) {
  Collect::Answer answer;
  std::uint64_t seen = 0;
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(storage::Family::lock);
  for (cursor->seek(encode_key(asked.begin)); cursor->is_valid(); cursor->next()) {
    std::string key = decode_key(cursor->key()).value();
    if (asked.end && key >= *asked.end) break;
    if (seen++ == asked.limit) {
      answer.next = std::move(key);
      break;
    }
    Lock lock = decode_lock(cursor->value()).value();
    if (lock.start <= asked.safepoint) answer.locks.push_back({std::move(key), std::move(lock)});
  }
  return answer;
}

// Removes what is old, from key to key.
class Broom {
 public:
  Broom(const storage::View& view, const Collect& asked)
      : asked_(asked), cursor_(view.cursor(storage::Family::write)) {}

  Step<Collect::Answer> sweep() && {
    cursor_->seek(encode_key(asked_.begin));
    while (cursor_->is_valid()) {
      std::string key = decode_version(cursor_->key())->key;
      if (asked_.end && key >= *asked_.end) break;
      if (seen_++ < asked_.limit && clean(key)) continue;
      step_.answer.next = std::move(key);
      break;
    }
    return std::move(step_);
  }

 private:
  // returns false if the page is full, and there is more of this key. Otherwise the cursor stands
  // on the next key.
  bool clean(const std::string& key) {
    const std::string prefix = encode_key(key);
    std::optional<std::string> erased;  // the row of the erase that hides all older versions
    bool has_newest = false;
    const std::string first = encode_version(key, asked_.safepoint);
    if (cursor_->key() < first) cursor_->seek(first);  // a seek takes as long as some rows
    for (; cursor_->is_valid() && cursor_->key().starts_with(prefix); cursor_->next()) {
      if (++seen_ > asked_.limit && !step_.batch.is_empty()) return false;
      const Record record = decode_record(cursor_->value()).value();
      if (record.kind == RecordKind::rollback || has_newest) {
        remove(std::string(cursor_->key()));
        if (record.kind == RecordKind::put && !record.short_value)
          step_.batch.erase(storage::Family::data, encode_version(key, record.start));
      } else {
        has_newest = true;
        if (record.kind == RecordKind::erase) erased = cursor_->key();
      }
    }
    if (erased) remove(std::move(*erased));  // (Mutant 4j-erase-first.)
    return true;
  }

  void remove(std::string row) {
    step_.batch.erase(storage::Family::write, std::move(row));
    ++step_.answer.removed;
  }

  const Collect& asked_;
  std::unique_ptr<storage::Cursor> cursor_;
  std::uint64_t seen_ = 0;
  Step<Collect::Answer> step_;
};
// END SOLUTION

inline Step<Collect::Answer> collect(const storage::View& view, const Collect& request) {
  // BEGIN SOLUTION(4j)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(request);
  // STUB: not_implemented("4j", "close the past, tell its locks, or remove its rows");
  if (request.step == Collect::Step::locks) return {{}, old_locks(view, request)};
  if (request.step == Collect::Step::remove) return Broom(view, request).sweep();
  Step<Collect::Answer> step;
  keep_safepoint(step.batch, std::max(request.safepoint, safepoint_in(view)));
  return step;
  // END SOLUTION
}

}  // namespace patina::mvcc
