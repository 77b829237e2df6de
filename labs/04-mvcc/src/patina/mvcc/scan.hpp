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

inline Scan::Answer read(const storage::View& view, const Scan& scan) {
  not_implemented("4b", "go from key to key, and read each one at the moment of the scan");
}

}  // namespace patina::mvcc
