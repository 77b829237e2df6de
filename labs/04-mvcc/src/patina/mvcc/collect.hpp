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
  static_cast<void>(request);
  static_cast<void>(safepoint);
  not_implemented("4j", "refuse what needs versions from before the safepoint");
}

// Helpers of your own go here.

inline Step<Collect::Answer> collect(const storage::View& view, const Collect& request) {
  static_cast<void>(view);
  static_cast<void>(request);
  not_implemented("4j", "close the past, tell its locks, or remove its rows");
}

}  // namespace patina::mvcc
