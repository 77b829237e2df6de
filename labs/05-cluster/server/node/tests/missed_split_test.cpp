// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A node that catches up by a snapshot never applies the splits before it. It is then a voter of
// regions of which it has no replica (raft_transport.hpp).
#include <server/node/tests/mixed_clients.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

TEST_CASE("A voter that has missed a split helps to elect the new region's leader") {
  sim::simulate(sim::seeds(3), [](sim::Run& run) {
    const NodeId stays{1}, dies{2}, returns{3};
    FaultyCluster cluster(run);
    cluster.settle();
    step("node 3 is down while a region splits, and until the logs have dropped the split");
    run.world().crash(actor(returns));
    cluster.split("c");
    for (int writes = 0; writes < 10; ++writes)
      cluster.finish(stays, [&](Host& host) { return write_everything(cluster, host); });
    cluster.run_for(11s);
    step("node 2 dies, so that no region has a leader. Then node 3 returns");
    run.world().crash(actor(dies));
    cluster.run_for(3s);
    cluster.restart(returns);
    cluster.finish(returns, [&](Host& host) { return write_everything(cluster, host); });
    cluster.restart(dies);
    check_recovery(cluster);
  });
  CHECK(broken_rules() == 0);
}

}  // namespace testkit::cluster
