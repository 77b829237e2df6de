// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Drills of task 5k. A drill tests one layer alone, in cases that are too rare or too slow to test
// on a whole cluster.
//
// Drills distinguish a real fix from a change that only makes the incident rarer. A failing drill
// would give away the cause, so drills run only after the customers have stopped complaining.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/shop_layers.hpp>

#include <source_location>

namespace testkit::oncall {

void drill_reads(const Layers& layers, std::source_location where);
void drill_commits(const Layers& layers, std::source_location where);

}  // namespace testkit::oncall
