// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The fault scenarios that a store of task 3k must survive. At the end of each scenario with
// faults, only a bare majority of the nodes is up and connected. The node that replied last is not
// among them.
// Thread rule: one thread.
#pragma once

#include <testkit/store/deployment.hpp>

namespace testkit::store {

void busy_clients(Deployment& store);
void lossy_network(Deployment& store);
void minority_down(Deployment& store);   // different minorities of the nodes are down in turn
void partitions(Deployment& store);      // cuts links between nodes; clients still reach every node
void power_failures(Deployment& store);  // all nodes crash; a bare majority restarts first
void mixed_faults(Deployment& store);    // the faults of testkit/sim/swarm.hpp

}  // namespace testkit::store
