// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: checks join() against its contract in route_request.hpp. Test 5e.35 chooses the answers.
//
// Interface:
//   joined_answer(pieces)   the result of the learner's join() for these answers
//   check_joined(pieces)    checks that result, for two or more answers of the same type
// Thread rule: one thread.
#pragma once

#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace testkit::join_model {

using patina::cluster::to_bytes;
using patina::mvcc::Commit;
using patina::mvcc::Prewrite;
using patina::mvcc::Resolve;
using patina::mvcc::Rollback;

template <class Reply>
Reply joined_answer(const std::vector<Reply>& pieces) {
  using Answers = std::vector<patina::mvcc::Answer>;
  return std::get<Reply>(patina::cluster::join(Answers(pieces.begin(), pieces.end())));
}

inline void check_joined(const std::vector<Prewrite::Answer>& pieces) {
  std::multiset<std::string> blockers;
  std::set<std::string> conflicts;
  for (const auto& piece : pieces) {
    for (const auto& each : piece.blockers) blockers.insert(to_bytes(each));
    if (piece.conflict) conflicts.insert(to_bytes(piece.conflict));
  }
  const auto all = joined_answer(pieces);
  std::multiset<std::string> named;
  for (const auto& each : all.blockers) named.insert(to_bytes(each));
  check(named == blockers, "the Prewrite has the blockers of all pieces");
  check(!all.committed, "a Prewrite of several pieces is not committed");
  if (conflicts.empty())
    check(!all.conflict, "the Prewrite has no conflict");
  else
    check(conflicts.contains(to_bytes(all.conflict)), "the Prewrite has the conflict of a piece");
}

inline void check_joined(const std::vector<Commit::Answer>& pieces) {
  using Outcome = Commit::Outcome;
  const auto all = joined_answer(pieces);
  Commit::Answer expected{Outcome::committed, {}};
  for (const auto& piece : pieces) {
    if (piece.outcome == Outcome::rolled_back)
      return check(all.outcome == Outcome::rolled_back, "the Commit is rolled back, as a piece is");
    if (piece.outcome == Outcome::too_early)
      expected = {Outcome::too_early, std::max(expected.min_commit, piece.min_commit)};
  }
  check(all.outcome == expected.outcome, "the Commit is too early just if a piece is");
  REQUIRE(all.min_commit.value() == expected.min_commit.value());
}

inline void check_joined(const std::vector<Rollback::Answer>& pieces) {
  Rollback::Answer expected;
  for (const auto& piece : pieces)
    if (piece.committed) expected = piece;
  check(joined_answer(pieces) == expected, "the Rollback is too late just if a piece is");
}

inline void check_joined(const std::vector<Resolve::Answer>& pieces) {
  const std::vector<patina::mvcc::Answer> answers(pieces.begin(), pieces.end());
  check(std::holds_alternative<Resolve::Answer>(patina::cluster::join(answers)),
        "the joined answer is that of a Resolve");
}

}  // namespace testkit::join_model
