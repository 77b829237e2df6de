// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4b: the keys of a range with their values at a timestamp, forwards or backwards.
//
// Interface: read(view, scan), the answer to a Scan.
//
// Contract:
//   - the rows are the keys of [begin, end) that have a value at `at`, in order, or in the opposite
//     order if is_backward. Both directions give the same rows, and no test has an `end` that is
//     before `begin`;
//   - if a lock blocks a key, the key gets a row with its `blocker`, and the scan goes on. Such a
//     key may have no record yet. At `newest` a lock on a primary key blocks, too, unlike in a Get:
//     otherwise the rows of one answer could show different snapshots;
//   - the scan stops after `limit` rows. `has_more` must be true if the range has another row.
//     After `limit` rows it may also be true if there is none: the next scan begins after the last
//     row, and finds none. After fewer rows it is false;
//   - the work grows with the number of keys, not with the number of their versions: seek past
//     versions that are too new or too old. Do not read keys before the range, or after the last
//     row;
//   - if the view has failed, the scan still ends, and any answer will do (read.hpp).
// Cost: the work for a row does not grow with the number of rows in the answer.
// Thread rule: a pure function of the view.
// See also: TiKV's mvcc/reader/scanner/forward.rs and backward.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/read.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::mvcc {

// Helpers of your own go here.
// BEGIN SOLUTION(4b)
// STUB:
// Goes through the keys of a range that have a lock or a record, each once. Two cursors take turns:
// the one whose key comes first in the direction of the scan says what is next.
class Sweep {
 public:
  Sweep(const storage::View& view, const Scan& scan)
      : scan_(scan),
        locks_(view.cursor(storage::Family::lock)),
        versions_(view.cursor(storage::Family::write)) {
    for (storage::Cursor* const cursor : {locks_.get(), versions_.get()}) {
      if (!scan.is_backward)
        cursor->seek(encode_key(scan.begin));
      else if (scan.end)
        cursor->seek_before(encode_key(*scan.end));
      else
        cursor->seek_last();
    }
    look();
  }

  // The key that is next, or none at the end of the range.
  std::optional<std::string> key() const {
    std::optional<std::string> key;
    if (locks_->is_valid()) key = decode_key(locks_->key());
    if (record_ && (!key || (scan_.is_backward ? record_->key > *key : record_->key < *key)))
      key = record_->key;
    const bool is_inside =
        key && (scan_.is_backward ? *key >= scan_.begin : !scan_.end || *key < *scan_.end);
    return is_inside ? key : std::nullopt;
  }

  // Its lock, if it is in the way.
  std::optional<Blocker> blocker(const std::string& key) const {
    if (!locks_->is_valid() || locks_->key() != encode_key(key)) return std::nullopt;
    const std::optional<Lock> lock = decode_lock(locks_->value());
    PATINA_ASSERT(lock.has_value(), "a row of the family `lock` holds a lock");
    if (!is_in_the_way(*lock, scan_.at, scan_.passes)) return std::nullopt;
    return Blocker{key, *lock};
  }

  std::optional<Version> version(const std::string& key) {
    if (!scan_.is_backward) {
      // The cursor stands on the newest record, if there is one. Mostly it is old enough: no seek.
      if (!is_on(key)) return std::nullopt;
      if (record_->at <= scan_.at) {
        Record record = decode_record(versions_->value()).value();
        if (record.kind != RecordKind::rollback) return Version{record_->at, std::move(record)};
      }
    }
    std::optional<Version> version = seek_version(*versions_, key, scan_.at);
    look();
    return version;
  }

  // On to the next key: past one lock, and past all versions in one seek or less.
  void pass(const std::string& key) {
    if (locks_->is_valid() && locks_->key() == encode_key(key))
      scan_.is_backward ? locks_->previous() : locks_->next();
    if (scan_.is_backward)
      versions_->seek_before(encode_key(key));
    else if (is_on(key))
      versions_->next();  // mostly there is one version, and this is enough
    look();
    if (!is_on(key)) return;
    versions_->seek(encode_version(key, Timestamp{0}) + '\0');
    look();
  }

 private:
  // Decodes the key under versions_ once a move: many ask for it.
  void look() { record_ = versions_->is_valid() ? decode_version(versions_->key()) : std::nullopt; }
  bool is_on(const std::string& key) const { return record_ && record_->key == key; }

  const Scan& scan_;
  std::unique_ptr<storage::Cursor> locks_, versions_;
  std::optional<VersionKey> record_;
};
// END SOLUTION

inline Scan::Answer read(const storage::View& view, const Scan& scan) {
  // BEGIN SOLUTION(4b)
  // STUB: not_implemented("4b", "go from key to key, and read each one at the moment of the scan");
  Scan::Answer answer;
  Sweep sweep(view, scan);
  while (const std::optional<std::string> key = sweep.key()) {
    answer.has_more = answer.rows.size() >= scan.limit;
    if (answer.has_more) break;
    if (std::optional<Blocker> blocker = sweep.blocker(*key))
      answer.rows.push_back({*key, "", std::move(blocker)});
    else if (const auto version = sweep.version(*key);
             version && version->record.kind == RecordKind::put)
      answer.rows.push_back({*key, value_of(view, *key, version->record), std::nullopt});
    sweep.pass(*key);
  }
  return answer;
  // END SOLUTION
}

}  // namespace patina::mvcc
