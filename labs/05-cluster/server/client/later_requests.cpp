// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/later_requests.hpp>

namespace patina::cluster {

namespace {

// Merges the fields that an async commit (4h) needs from each region's answer to a Prewrite:
// `committed`, if any region reports an earlier commit, and the largest `min_commit`, which is the
// commit timestamp once all keys are locked.
void join_async(mvcc::Prewrite::Answer& all, const mvcc::Prewrite::Answer& piece) {
  if (piece.committed) all.committed = piece.committed;
  if (all.min_commit) all.min_commit = std::max(all.min_commit, piece.min_commit);
  if (!piece.min_commit) all.min_commit.reset();
}

// Splits the request into one request per region. divide() can already do that for a Resolve, so
// the keys are passed to it in a temporary Resolve.
template <class Asked>
Division divide_keys(Asked request, const RegionMap& map) {
  Division division =
      divide(mvcc::Resolve{request.start, std::nullopt, std::move(request.keys)}, map);
  for (Piece& piece : division.pieces) {
    request.keys = std::move(std::get<mvcc::Resolve>(piece.request).keys);
    piece.request = request;
  }
  return division;
}

}  // namespace

Division divide_any(const mvcc::Request& request, const RegionMap& map) {
  if (const auto* const hold = std::get_if<mvcc::Hold>(&request)) {
    const Route* const route = map.find(hold->key);
    if (route == nullptr) return {{}, hold->key};
    return {{{*route, request}}, std::nullopt};
  }
  if (const auto* const check = std::get_if<mvcc::CheckSecondaries>(&request))
    return divide_keys(*check, map);
  if (const auto* const release = std::get_if<mvcc::Release>(&request))
    return divide_keys(*release, map);
  return divide(request, map);
}

mvcc::Answer join_any(std::vector<mvcc::Answer> answers) {
  if (std::holds_alternative<mvcc::Release::Answer>(answers.front())) return answers.front();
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
    join_async(async, std::get<mvcc::Prewrite::Answer>(each));
  mvcc::Answer all = join(std::move(answers));
  std::get<mvcc::Prewrite::Answer>(all).committed = async.committed;
  std::get<mvcc::Prewrite::Answer>(all).min_commit = async.min_commit;
  return all;
}

}  // namespace patina::cluster
