// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the contract of AsyncCommits (task 4h) as invariants, in random scenarios with one
// transaction.
//
// Interface: check_async_client(dice) draws and checks one scenario.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_async_client(Dice& dice);

}  // namespace testkit::mvcc
