// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The contract of collect_garbage (task 4j) as invariants, for random locks, pages and faults.
//
// Interface: check_collector(dice) draws and checks one run of the garbage collector.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_collector(Dice& dice);

}  // namespace testkit::mvcc
