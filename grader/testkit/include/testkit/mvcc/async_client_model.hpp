// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs the learner's AsyncCommits (task 4h) in random scenarios with one transaction, and checks
// the invariants that its contract states.
//
// Interface: check_async_client(dice) draws and checks one scenario.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_async_client(Dice& dice);

}  // namespace testkit::mvcc
