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

inline Scan::Answer changes(const storage::View& view, const Scan& scan) {
  static_cast<void>(view);
  static_cast<void>(scan);
  not_implemented("4i", "go through locks and records, and tell the keys that changed");
}

}  // namespace patina::mvcc
