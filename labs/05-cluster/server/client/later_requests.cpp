// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/later_requests.hpp>

namespace patina::cluster {

namespace {

// What an async commit (4h) needs to know of all pieces of a Prewrite: whether one was committed
// before, and from which moment on the transaction commits if all keys are locked.
void join_async(mvcc::Prewrite::Answer& all, const mvcc::Prewrite::Answer& piece) {
  if (piece.committed) all.committed = piece.committed;
  if (all.min_commit) all.min_commit = std::max(all.min_commit, piece.min_commit);
  if (!piece.min_commit) all.min_commit.reset();
}

}  // namespace

Division divide_any(const mvcc::Request& request, const RegionMap& map) {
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

mvcc::Answer join_any(std::vector<mvcc::Answer> answers) {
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
