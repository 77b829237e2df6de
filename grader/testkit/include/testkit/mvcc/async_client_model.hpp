// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The contract of AsyncCommits (task 4h) as invariants, for random stories of one transaction.
//
// Interface: check_async_client(dice) draws one story.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_async_client(Dice& dice);

}  // namespace testkit::mvcc
