// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Requests and fields of lab 04's tasks beyond the core. route_request.hpp (5e) need not know them:
// here they are divided and joined with its help.
//
// Interface:
//   divide_any(request, map)     as divide(request, map), for each request that goes to its keys
//   join_any(answers)            as join(answers), for every answer but a Scan's
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/route_request.hpp>

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

inline Division divide_any(const mvcc::Request& request, const RegionMap& map) {
  if (const auto* const hold = std::get_if<mvcc::Hold>(&request)) {
    const Route* const route = map.find(hold->key);
    if (route == nullptr) return {{}, hold->key};
    return {{{*route, request}}, std::nullopt};
  }
  const auto* const check = std::get_if<mvcc::CheckSecondaries>(&request);
  if (check == nullptr) return divide(request, map);
  // Its keys are divided as those of a Resolve are.
  Division division = divide(mvcc::Resolve{check->start, std::nullopt, check->keys}, map);
  for (Piece& piece : division.pieces) {
    auto& keys = std::get<mvcc::Resolve>(piece.request).keys;
    piece.request = mvcc::CheckSecondaries{check->start, std::move(keys), check->is_overdue};
  }
  return division;
}

namespace detail {

// What an async commit (4h) needs to know of all pieces of a Prewrite: whether one was committed
// before, and from which moment on the transaction commits if all keys are locked.
inline void join_async(mvcc::Prewrite::Answer& all, const mvcc::Prewrite::Answer& piece) {
  if (piece.committed) all.committed = piece.committed;
  if (all.min_commit) all.min_commit = std::max(all.min_commit, piece.min_commit);
  if (!piece.min_commit) all.min_commit.reset();
}

}  // namespace detail

inline mvcc::Answer join_any(std::vector<mvcc::Answer> answers) {
  if (const auto* const first = std::get_if<mvcc::CheckSecondaries::Answer>(&answers.front())) {
    mvcc::CheckSecondaries::Answer all = *first;
    for (const mvcc::Answer& each : answers)
      all = both(all, std::get<mvcc::CheckSecondaries::Answer>(each));
    return all;
  }
  const auto* const first = std::get_if<mvcc::Prewrite::Answer>(&answers.front());
  if (first == nullptr) return join(std::move(answers));
  mvcc::Prewrite::Answer async = *first;
  for (const mvcc::Answer& each : answers)
    detail::join_async(async, std::get<mvcc::Prewrite::Answer>(each));
  mvcc::Answer all = join(std::move(answers));
  std::get<mvcc::Prewrite::Answer>(all).committed = async.committed;
  std::get<mvcc::Prewrite::Answer>(all).min_commit = async.min_commit;
  return all;
}

}  // namespace patina::cluster
