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
// BEGIN SOLUTION(5e)
// STUB:
inline const std::string& key_of(const std::string& key) { return key; }
inline const std::string& key_of(const mvcc::Mutation& mutation) { return mutation.key; }

// `items` is the member of the request that lists its keys.
template <class Asked, class Items>
Division divide_by(const Asked& request, Items Asked::*items, const RegionMap& map) {
  std::vector<std::pair<Route, Asked>> pieces;
  for (const auto& item : request.*items) {
    const Route* const route = map.find(key_of(item));
    if (route == nullptr) return {{}, key_of(item)};
    auto piece = std::find_if(pieces.begin(), pieces.end(), [route](const auto& each) {
      return each.first.region.group == route->region.group;
    });
    if (piece == pieces.end()) {
      piece = pieces.insert(piece, {*route, request});
      (piece->second.*items).clear();
    }
    (piece->second.*items).push_back(item);
  }
  Division division;
  for (auto& [route, piece] : pieces) {
    if constexpr (std::is_same_v<Asked, mvcc::Prewrite>)
      piece.is_whole = piece.is_whole && pieces.size() == 1;
    division.pieces.push_back({std::move(route), std::move(piece)});
  }
  return division;
}

inline Division whole(const mvcc::Request& request, const std::string& key, const RegionMap& map) {
  const Route* const route = map.find(key);
  if (route == nullptr) return {{}, key};
  return {{{*route, request}}, std::nullopt};
}

inline void add(mvcc::Prewrite::Answer& all, mvcc::Prewrite::Answer&& piece) {
  all.blockers.insert(all.blockers.end(), std::make_move_iterator(piece.blockers.begin()),
                      std::make_move_iterator(piece.blockers.end()));
  if (!all.conflict) all.conflict = std::move(piece.conflict);
  all.committed.reset();
}
inline void add(mvcc::Commit::Answer& all, mvcc::Commit::Answer&& piece) {
  using Outcome = mvcc::Commit::Outcome;
  if (all.outcome == Outcome::committed || piece.outcome == Outcome::rolled_back)
    all.outcome = piece.outcome;
  all.min_commit = std::max(all.min_commit, piece.min_commit);
}
inline void add(mvcc::Rollback::Answer& all, mvcc::Rollback::Answer&& piece) {
  if (!all.committed) all.committed = piece.committed;
}
template <class Single>
void add(Single&, Single&&) {}
// END SOLUTION

}  // namespace detail

inline Division divide(const mvcc::Request& request, const RegionMap& map) {
  // BEGIN SOLUTION(5e)
  // STUB: static_cast<void>(request);
  // STUB: static_cast<void>(map);
  // STUB: not_implemented("5e", "make one request a region, each with the keys that it holds");
  if (const auto* get = std::get_if<mvcc::Get>(&request))
    return detail::whole(request, get->key, map);
  if (const auto* check = std::get_if<mvcc::CheckStatus>(&request))
    return detail::whole(request, check->primary, map);
  if (const auto* beat = std::get_if<mvcc::Heartbeat>(&request))
    return detail::whole(request, beat->primary, map);
  if (const auto* prewrite = std::get_if<mvcc::Prewrite>(&request))
    return detail::divide_by(*prewrite, &mvcc::Prewrite::mutations, map);
  if (const auto* commit = std::get_if<mvcc::Commit>(&request))
    return detail::divide_by(*commit, &mvcc::Commit::keys, map);
  if (const auto* rollback = std::get_if<mvcc::Rollback>(&request))
    return detail::divide_by(*rollback, &mvcc::Rollback::keys, map);
  PATINA_ASSERT(std::holds_alternative<mvcc::Resolve>(request),
                "a Scan goes from region to region");
  return detail::divide_by(std::get<mvcc::Resolve>(request), &mvcc::Resolve::keys, map);
  // END SOLUTION
}

inline mvcc::Answer join(std::vector<mvcc::Answer> answers) {
  // BEGIN SOLUTION(5e)
  // STUB: static_cast<void>(answers);
  // STUB: not_implemented("5e", "make one answer of all pieces' answers");
  PATINA_ASSERT(!answers.empty(), "a request without keys is not sent");
  mvcc::Answer all = std::move(answers.front());
  for (std::size_t i = 1; i < answers.size(); ++i)
    std::visit(
        [&](auto& joined) {
          using Kind = std::remove_reference_t<decltype(joined)>;
          detail::add(joined, std::get<Kind>(std::move(answers[i])));
        },
        all);
  return all;
  // END SOLUTION
}

}  // namespace patina::cluster
