// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a: random sequences of calls in one thread, and what a call costs.
#include <testkit/catch.hpp>
#include <testkit/sharing_model.hpp>
#include <testkit/work.hpp>

#include <patina/arc.hpp>

TEST_CASE("2a.30 In any sequence, an Arc counts any number of owners, in O(1)", "[2a.30]") {
  SharingModel<patina::Arc, patina::ArcWeak>::check_all({.upgrade = "arc.weak-watches",
                                                         .make_mut = "arc.copy-on-write",
                                                         .sole_owner = "arc.sole-owner-writes",
                                                         .memory = "sync.bounded-memory",
                                                         .cost = "sync.cost"});
}
