// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The clients of a FaultyCluster. All their transactions are explicit, as after BEGIN, and go into
// the cluster's history.
//
// Interface:
//   mixed_client(cluster, host)      appends to lists, writes registers blindly, writes many large
//                                    values at once, scans them, and keeps a transaction open
//   append_a_little(cluster, host)   retries until one small transaction has committed
//   write_everything(cluster, host)  retries until one transaction has written every key
//   read_everything(cluster, host)   retries until one transaction has read every key
//   check_recovery(cluster)          checks the final state, once the faults have stopped
// Thread rule: one thread.
#pragma once

#include <server/node/tests/faulty_cluster.hpp>

namespace testkit::cluster {

Task<void> mixed_client(FaultyCluster& cluster, Host& host);
Task<void> append_a_little(FaultyCluster& cluster, Host& host);
Task<void> write_everything(FaultyCluster& cluster, Host& host);
Task<void> read_everything(FaultyCluster& cluster, Host& host);
void check_recovery(FaultyCluster& cluster);

}  // namespace testkit::cluster
