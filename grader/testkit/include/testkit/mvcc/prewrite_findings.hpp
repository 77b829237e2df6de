// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Computes the expected answer to a Prewrite from the table in prewrite.hpp, for the models of 4c,
// 4g and 4h.
//
// Interface:
//   findings.add(key, start)       for each key, in the order of the mutations
//   findings.nearest_to(given)     several answers may be correct; returns the one that is most
//                                  like the solution's answer `given`
//   add_ordinary_lock(key, request, batch)    adds the Prewrite's lock to `key`, a KeyHistory
// Thread rule: value types.
#pragma once

#include <testkit/mvcc/drawn_history.hpp>

#include <optional>
#include <vector>

namespace testkit::mvcc {

struct PrewriteFindings {
  using Prewrite = patina::mvcc::Prewrite;

  void add(const KeyHistory& key, patina::mvcc::Timestamp start);
  bool may_lock() const { return !committed && conflicts.empty() && blockers.empty(); }
  Prewrite::Answer nearest_to(const Prewrite::Answer& given) const;

  bool has_own_lock = false;
  std::optional<patina::mvcc::Timestamp> committed;
  std::vector<Prewrite::Conflict> conflicts;  // the answer may name any of them
  std::vector<patina::mvcc::Blocker> blockers;
};

void add_ordinary_lock(KeyHistory& key, const patina::mvcc::Prewrite& request,
                       const patina::storage::Batch& batch);

}  // namespace testkit::mvcc
