// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// run_campaign(cluster, plan): clients work while faults happen, and all that they are told is
// judged.
//
// After the last fault every node must catch up, transactions must commit, every acknowledged write
// must be there, and each node must pass its own audit. It prints the counts; what was found wrong
// is in cluster.findings().
// Thread rule: one thread.
#pragma once

#include "kinds.hpp"
#include "watched_cluster.hpp"

#include <chrono>
#include <cstdint>

namespace patina::chaos {

struct Plan {
  Kinds kinds;
  std::chrono::seconds time{60};
  bool needs_each_fault = false;  // goes on until each has happened once
  int clients = 8;
  std::uint64_t seed = 1;
};

void run_campaign(WatchedCluster& cluster, const Plan& plan);

}  // namespace patina::chaos
