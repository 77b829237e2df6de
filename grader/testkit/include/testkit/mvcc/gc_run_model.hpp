// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs the learner's collect_garbage (task 4j) with random locks, pages and faults, and checks the
// invariants that its contract states.
//
// Interface: check_gc_run(dice) draws and checks one run of the garbage collector.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_gc_run(Dice& dice);

}  // namespace testkit::mvcc
