// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Redis clients of a FaultyCluster. They run a ModeWorkload through a node's Pipeline, Batcher and
// Session, as its server does.
//
// Interface:
//   mode_workload()                        its keys lie in the regions that begin at "", c and h
//   mode_client(cluster, host, workload)   works until notes.is_over
//   check_modes(cluster, workload)         does the final reads, and checks the results
// Lifetime: the workload outlives the cluster. Thread rule: one thread.
#pragma once

#include <server/node/tests/faulty_cluster.hpp>
#include <testkit/check/isolation_workload.hpp>

namespace testkit::cluster {

isolation::ModeWorkload mode_workload();
Task<void> mode_client(FaultyCluster& cluster, Host& host, isolation::ModeWorkload& workload);
void check_modes(FaultyCluster& cluster, isolation::ModeWorkload& workload);

}  // namespace testkit::cluster
