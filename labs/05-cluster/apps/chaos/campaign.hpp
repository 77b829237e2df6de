// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// run_campaign(cluster, plan): runs clients while it injects faults, and checks every reply that
// the clients get.
//
// After the last fault, every node must catch up, transactions must commit, every acknowledged
// write must be readable, and each node must pass its own audit. The function prints statistics,
// and records the violations that it finds in cluster.findings().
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
  bool needs_each_fault = false;  // keep running until each kind of fault has happened
  int clients = 8;
  std::uint64_t seed = 1;
};

void run_campaign(WatchedCluster& cluster, const Plan& plan);

}  // namespace patina::chaos
