// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that an operator can find the idle transaction whose lock keeps others waiting.
#include <server/node/tests/script_client.hpp>
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

TEST_CASE("The error of each writer that waits in vain names the lock's holder, as STATUS does") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    const auto& open = cluster.node(cluster.nearby[0])->service().open_transactions();
    ScriptClient holder(cluster, cluster.nearby[0], 1000);
    holder.run("BEGIN PESSIMISTIC; GET a");
    check(open.lock_holders().empty(), "a transaction without locks is not listed");
    holder.run("SET a held");
    const std::string line = open.lock_holders();
    check(line.starts_with("transaction @"), "a transaction with a lock is listed");
    const std::string name = line.substr(line.find('@'), line.find(" holds") - line.find('@'));
    for (const char* const script : {"INCR a", "MULTI; SET a 1; EXEC", "BEGIN; SET a 1; COMMIT",
                                     "BEGIN PESSIMISTIC; SET a 1"}) {
      testkit::step(script);
      const std::string error = cluster.ask(cluster.distant, script).replies.back();
      check(error.find("Transaction " + name + " holds the lock") != std::string::npos,
            "the error names the holder: " + error);
    }
    holder.run("ROLLBACK");
    check(open.lock_holders().empty(), "an ended transaction is not listed");
  });
}

}  // namespace testkit::cluster
