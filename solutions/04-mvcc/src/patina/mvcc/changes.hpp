// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4i, first part: which keys of a range have changed between two timestamps.
//
// Interface: changes(view, scan), the answer to a Scan that has `since`.
//
// A serializable transaction asks this about everything that it has read, before it commits.
//
// Contract:
//   - a key of [begin, end) has changed if a put or an erase was committed after `since`, and at
//     or before `at`. It is a row with an empty value, also where the key is gone now;
//   - a key whose lock is in the way (4b) is a row with its blocker: its transaction may still
//     commit at or before `at`. A key that has changed for certain has no blocker;
//   - locks and records of the transactions in `passes` do not count;
//   - the rows come in the order of their keys, and are `limit` at most. `has_more` is true where
//     there are more, and may be true where there are none.
// REQUIRES: `since` is there, and the scan goes forward.
// Thread rule: a pure function of the view.
// See also: CockroachDB, "read refreshing"; Fekete et al., "Making snapshot isolation
// serializable", TODS 2005.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/read.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

// Helpers of your own go here.
// BEGIN SOLUTION(4i)
// STUB:
inline bool has_changed(const storage::View& view, const std::string& key, const Scan& scan) {
  const std::vector<Version> versions = versions_since(view, key, *scan.since + 1);
  return std::any_of(versions.begin(), versions.end(), [&](const Version& version) {
    const bool counts = std::find(scan.passes.begin(), scan.passes.end(), version.record.start) ==
                        scan.passes.end();
    return counts && version.at <= scan.at && version.record.kind != RecordKind::rollback;
  });
}
// END SOLUTION

inline Scan::Answer changes(const storage::View& view, const Scan& scan) {
  // BEGIN SOLUTION(4i)
  // STUB: static_cast<void>(view);
  // STUB: static_cast<void>(scan);
  // STUB: not_implemented("4i", "go through locks and records, and tell the keys that changed");
  std::map<std::string, Scan::Row> rows;
  const auto is_inside = [&](const std::string& key) { return !scan.end || key < *scan.end; };

  const std::unique_ptr<storage::Cursor> locks = view.cursor(storage::Family::lock);
  for (locks->seek(encode_key(scan.begin)); locks->is_valid(); locks->next()) {
    const std::string key = decode_key(locks->key()).value();
    if (!is_inside(key)) break;
    const std::optional<Lock> lock = lock_on(view, key);
    if (lock && is_in_the_way(*lock, scan.at, scan.passes))
      rows[key] = Scan::Row{key, "", Blocker{key, *lock}};
  }

  std::size_t changed = 0;
  const std::unique_ptr<storage::Cursor> records = view.cursor(storage::Family::write);
  records->seek(encode_key(scan.begin));
  while (records->is_valid() && changed < scan.limit) {
    const std::string key = decode_version(records->key()).value().key;
    if (!is_inside(key)) break;
    if (has_changed(view, key, scan)) {
      rows[key] = Scan::Row{key, "", std::nullopt};
      ++changed;
    }
    records->seek(encode_version(key, Timestamp{0}) + '\0');  // past all of its versions
  }

  Scan::Answer answer;
  for (auto& [key, row] : rows) {
    answer.has_more = answer.rows.size() == scan.limit;
    if (answer.has_more) return answer;
    answer.rows.push_back(std::move(row));
  }
  answer.has_more = changed == scan.limit;
  return answer;
  // END SOLUTION
}

}  // namespace patina::mvcc
