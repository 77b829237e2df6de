// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that every node keeps clients out during a restore, and only then.
#include <server/node/tests/script_client.hpp>
#include <server/node/tests/scripted_cluster.hpp>
#include <server/resp/restore_commands.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace restore_gate_test {

Task<void> ask_gate(Host& host, std::string& error) {
  const auto now = co_await host.node()->service().restore_gate().timestamp();
  error = now.has_value() ? "" : now.error().why;
}

void expect_gates(ScriptedCluster& cluster, bool are_open) {
  for (const NodeId id : cluster.members()) {
    std::string error;
    cluster.finish(id, [&](Host& host) { return ask_gate(host, error); });
    check(are_open ? error.empty() : error.starts_with("RESTORING"),
          are_open ? "each node serves clients" : "each node refuses clients");
  }
}

Task<void> abandon(Host& host) {
  patina::resp::ScanCursors cursors;
  patina::resp::Footprint footprint;
  const std::string reply = co_await abandon_restore(host.front(), cursors, footprint);
  check(reply == "+OK\r\n", "the restore is abandoned");
}

void begin_restore(ScriptedCluster& cluster) {
  check(!cluster.ask(cluster.distant, "FLUSHALL; SNAPSHOT RESTORE shop").has_error(),
        "a restore begins");
}

TEST_CASE("Every node refuses clients from the start of a restore to its end") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    for (int restores = 0; restores < 2; ++restores) {
      expect_gates(cluster, true);
      begin_restore(cluster);
      expect_gates(cluster, false);
      check(!cluster.ask(cluster.distant, "BEGIN RESTORE; MSET a 1 z 1; COMMIT").has_error(),
            "the restore writes");
      testkit::step("restart all nodes");
      for (const NodeId id : cluster.members()) cluster.restart(id);
      if (restores == 1) cluster.join();
      cluster.settle();
      expect_gates(cluster, false);
      cluster.finish(cluster.distant, abandon);
      check(cluster.ask(cluster.distant, "DBSIZE").replies[0] == ":0\r\n", "no key is left");
    }
    expect_gates(cluster, true);
    begin_restore(cluster);
    expect_gates(cluster, false);
  });
}

TEST_CASE("After a restore, a client's timestamp costs no read") {
  sim::simulate([](sim::Run& run) {
    int reads = 0;
    ScriptedCluster cluster(run);
    begin_restore(cluster);
    cluster.finish(cluster.distant, abandon);
    expect_gates(cluster, true);
    for (const NodeId id : cluster.members())
      cluster.node(id)->on_served([&](const auto& served) { reads += served.kind == "get"; });
    cluster.run_for(5s);
    expect_gates(cluster, true);
    check(reads == 0, "no node reads the marker again");
  });
}

TEST_CASE("A transaction that began before a restore cannot commit during it") {
  for (const std::string mode : {"", " SERIALIZABLE"})
    sim::simulate([&](sim::Run& run) {
      ScriptedCluster cluster(run);
      cluster.ask(cluster.distant, "FLUSHALL");
      ScriptClient early(cluster, cluster.nearby[0], 1000);
      early.run("BEGIN" + mode + "; SET a early");
      begin_restore(cluster);
      check(early.run("COMMIT").starts_with("-RESTORING"), "the commit is refused");
      check(cluster.ask(cluster.distant, "GET a").replies[0] == "$-1\r\n", "nothing is written");
    });
}

TEST_CASE("A restore refuses a cluster to which a client has written before the announcement") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    const std::string marker = patina::cluster::restore_marker;
    cluster.ask(cluster.distant, "FLUSHALL; SET " + marker + " 'shop (starting)'; SET z mine");
    const auto told = cluster.ask(cluster.distant, "SNAPSHOT RESTORE shop; KEYS *").replies;
    check(told[0].starts_with("-ERR this cluster is not empty"), "the restore is refused");
    check(told[1] == "*1\r\n$1\r\nz\r\n", "only the client's key is left");
    expect_gates(cluster, true);
  });
}

TEST_CASE("A restore that failed before its announcement does not close a cluster that is in use") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    const std::string marker = patina::cluster::restore_marker;
    cluster.ask(cluster.distant, "FLUSHALL; SET " + marker + " 'shop (starting)'; SET z mine");
    for (const NodeId id : cluster.members()) cluster.restart(id);
    cluster.settle();
    expect_gates(cluster, true);
    check(cluster.ask(cluster.distant, "KEYS *").replies[0] == "*1\r\n$1\r\nz\r\n",
          "only the client's key is left");
  });
}

}  // namespace restore_gate_test
}  // namespace testkit::cluster
