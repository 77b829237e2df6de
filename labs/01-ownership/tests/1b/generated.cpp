// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1b: random sequences of calls in one thread, and what a call costs.
#include <testkit/catch.hpp>
#include <testkit/sharing_model.hpp>
#include <testkit/work.hpp>

#include <patina/rc.hpp>

TEST_CASE("1b.35 In any sequence, an Rc counts any number of owners, in O(1)", "[1b.35]") {
  SharingModel<patina::Rc, patina::Weak>::check_all({.upgrade = "own.weak-watches",
                                                     .make_mut = "own.copy-on-write",
                                                     .sole_owner = "own.sole-owner-writes",
                                                     .memory = "own.memory-freed",
                                                     .cost = "own.cost"});
}
