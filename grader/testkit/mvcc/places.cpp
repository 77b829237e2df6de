// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/places.hpp>

namespace testkit::mvcc {

std::size_t place_of(const std::string& key, std::size_t places) {
  return key.empty() ? 0 : static_cast<unsigned char>(key.back()) % places;
}

namespace {

struct Divide {
  using Requests = std::vector<patina::mvcc::Request>;
  std::size_t places;

  Requests operator()(const patina::mvcc::Prewrite& asked) const {
    std::map<std::size_t, std::vector<patina::mvcc::Mutation>> by_place;
    for (const patina::mvcc::Mutation& mutation : asked.mutations)
      by_place[place_of(mutation.key, places)].push_back(mutation);
    Requests requests;
    for (auto& [place, mutations] : by_place) {
      patina::mvcc::Prewrite part = asked;
      part.mutations = std::move(mutations);
      part.is_whole = false;
      requests.emplace_back(std::move(part));
    }
    return requests;
  }
  template <class Asked>
  Requests operator()(const Asked& asked) const {
    Requests requests;
    if constexpr (requires { asked.keys; }) {
      std::map<std::size_t, std::vector<std::string>> by_place;
      for (const std::string& key : asked.keys) by_place[place_of(key, places)].push_back(key);
      for (auto& [place, keys] : by_place) {
        Asked part = asked;
        part.keys = std::move(keys);
        requests.emplace_back(std::move(part));
      }
    }
    return requests;
  }
};

}  // namespace

std::vector<patina::mvcc::Request> divide(const patina::mvcc::Request& request,
                                          std::size_t places) {
  std::vector<patina::mvcc::Request> parts = std::visit(Divide{places}, request);
  if (parts.size() < 2) return {request};
  return parts;
}

namespace {

struct PutTogether {
  const patina::mvcc::Answer& part;

  void operator()(patina::mvcc::Prewrite::Answer& all) const {
    const auto& more = std::get<patina::mvcc::Prewrite::Answer>(part);
    all.blockers.insert(all.blockers.end(), more.blockers.begin(), more.blockers.end());
    if (more.conflict) all.conflict = more.conflict;
    if (more.committed) all.committed = more.committed;
    if (all.min_commit) all.min_commit = std::max(all.min_commit, more.min_commit);
    if (!more.min_commit) all.min_commit.reset();
  }
  void operator()(patina::mvcc::CheckSecondaries::Answer& all) const {
    all = both(all, std::get<patina::mvcc::CheckSecondaries::Answer>(part));
  }
  void operator()(patina::mvcc::Commit::Answer& all) const {
    using Outcome = patina::mvcc::Commit::Outcome;
    const auto& more = std::get<patina::mvcc::Commit::Answer>(part);
    all.min_commit = std::max(all.min_commit, more.min_commit);
    if (all.outcome == Outcome::committed || more.outcome == Outcome::rolled_back)
      all.outcome = more.outcome;
  }
  void operator()(patina::mvcc::Rollback::Answer& all) const {
    const auto& more = std::get<patina::mvcc::Rollback::Answer>(part);
    if (more.committed) all.committed = more.committed;
  }
  template <class Told>
  void operator()(Told&) const {}
};

}  // namespace

patina::mvcc::Answer put_together(std::vector<patina::mvcc::Answer> parts) {
  patina::mvcc::Answer all = std::move(parts.front());
  for (std::size_t i = 1; i < parts.size(); ++i) std::visit(PutTogether{parts[i]}, all);
  return all;
}

}  // namespace testkit::mvcc
