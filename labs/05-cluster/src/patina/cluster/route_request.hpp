// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5e, first part: a request whose keys live in many regions becomes one request a region.
//
// A transaction's client (4e) knows no regions. It asks for ten keys, and they may live in one
// region or in ten. Each region gets one request with its own keys; their answers become one again.
//
// Interface:
//   divide(request, map)     the pieces, one a region that holds some of the keys, in the order of
//                            the first key of each; or a key whose region isn't known
//   join(answers)            one answer for all pieces. REQUIRES: at least one, all of one kind
// A Prewrite is divided by its mutations; a Commit, a Rollback and a Resolve by their keys. "First"
// means first in the request, and keys keep their order. A Get goes to the region of its key, a
// CheckStatus and a Heartbeat to that of their primary key. Other requests do not come here. A Scan
// is not divided: its regions are asked one after the other (cluster_service.hpp).
//
// Contract:
//   - a piece is the request with fewer keys, and nothing else is changed. But a divided
//     Prewrite is not whole any more, so it can't be committed in one phase;
//   - the answer of a single piece is the joined answer, unchanged;
//   - the joined answer of a Prewrite has all blockers, and a conflict if one piece has one. It is
//     "committed" only if there was a single piece. Its min_commit (4h) is the caller's job;
//   - the joined answer of a Commit is "committed" if all pieces are. If one piece was rolled back,
//     the answer is that; otherwise, if one was too early, "too early" with the highest min_commit;
//   - if a Rollback came too late for one piece, it came too late for all.
// Cost: for a given number of regions, divide is O(n log n) in the keys, and so is join in the
// answers and their blockers.
// Thread rule: pure functions.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/cluster/region_map.hpp>

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

struct Piece {
  Route route;
  mvcc::Request request;
};

struct Division {
  std::vector<Piece> pieces;
  std::optional<std::string> unknown;  // a key whose region isn't in the map: there are no pieces
};

namespace detail {

// Helpers of your own go here.

}  // namespace detail

inline Division divide(const mvcc::Request& request, const RegionMap& map) {
  static_cast<void>(request);
  static_cast<void>(map);
  not_implemented("5e", "make one request a region, each with the keys that it holds");
}

inline mvcc::Answer join(std::vector<mvcc::Answer> answers) {
  static_cast<void>(answers);
  not_implemented("5e", "make one answer of all pieces' answers");
}

}  // namespace patina::cluster
