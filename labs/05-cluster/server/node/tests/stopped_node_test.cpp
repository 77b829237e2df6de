// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that when a node stops, the clients of the other nodes are served within a bounded virtual
// time, however many regions the stopped node has led.
#include <patina/mvcc/settle.hpp>
#include <server/node/tests/script_client.hpp>

#include <testkit/catch.hpp>

#include <deque>

namespace testkit::cluster {

namespace {

void use_program_timing(NodeConfig& config) {
  config.patience = {.fails_over_fast = true};
  config.keep_versions = 0s;
}

// A cluster on a fast network. Each region has a client, on a node that keeps running.
struct Stopping {
  Stopping(sim::Run& run, std::uint64_t nodes, int regions)
      : cluster(run, nodes, use_program_timing) {
    run.world().set_network({.delay_min = 100us, .delay_max = 1ms});
    cluster.settle();
    for (int i = 1; i < regions; ++i) cluster.split(std::to_string(100 + i));
    cluster.settle();
    const bool leads_pd = regions == 1 || run.world().stream("victim").chance(1, 4);
    victim = cluster.leader(leads_pd ? patina::cluster::map_group : patina::cluster::first_region);
    other = NodeId{victim.value() % nodes + 1};
    for (int i = 0; i < regions; ++i) clients.emplace_back(cluster, other, i);
    serve_all(2s, [] {});
  }

  // Each client sends a command, and `stop` runs at a random moment before or while they are
  // served.
  void serve_all(sim::Duration bound, const std::function<void()>& stop) {
    int key = 100;
    for (ScriptClient& each : clients) each.send("INCR " + std::to_string(key++));
    cluster.world().run_for(
        std::chrono::microseconds(cluster.world().stream("moment").below(4000)));
    const sim::Time since = cluster.world().now();
    stop();
    ++rounds;
    for (ScriptClient& each : clients) expect(each, rounds, since, bound);
  }

  void expect(ScriptClient& client, int number, sim::Time since, sim::Duration bound) {
    const std::string reply = client.wait().back();
    check(reply == ":" + std::to_string(number) + "\r\n", "no command is lost or repeated");
    const sim::Duration took = client.answered.value_or(since) - since;
    if (took > bound)
      cluster.notes.run.fail("cluster.bounded-wait",
                             "a client waits too long: " + std::to_string(took / 1ms) + " ms");
  }

  void terminate() {
    start_task(cluster, victim, hand_over());
    check(cluster.world().run_until([this] { return has_ended; }, 2s), "the node ends");
    kill();
  }
  void kill() const { cluster.world().crash(actor(victim)); }
  Task<void> hand_over() {
    co_await cluster.node(victim)->hand_over();
    has_ended = true;
  }

  FaultyCluster cluster;
  NodeId victim, other;
  std::deque<ScriptClient> clients;
  int rounds = 0;
  bool has_ended = false;
};

// Resolves an expired lock whose primary key was never locked. Between tries it sleeps for the time
// that settle() returns.
Task<void> settle_orphan(Host& host, int& tries_left) {
  patina::cluster::ClusterService& service = host.node()->service();
  service.enable_async_commit();
  const auto start = co_await service.timestamp();
  std::vector<patina::mvcc::Blocker> met(1);
  met[0].key = "secondary";
  met[0].lock.primary = "primary";
  met[0].lock.start = start.value();
  for (; tries_left > 0; --tries_left) {
    const auto settled = co_await settle(service, met, patina::mvcc::Timestamp());
    if (!settled.value().live) break;
    co_await patina::sleep_for(settled.value().wait);
  }
}

constexpr sim::Duration sigterm_bound = 300ms;
constexpr sim::Duration kill_bound = 1s;  // twice the shortest election timeout

}  // namespace

TEST_CASE("A stopped node delays other clients by 300 ms, or by two election timeouts if killed") {
  for (const bool is_killed : {false, true})
    sim::simulate(sim::seeds(is_killed ? 12 : 4), [&](sim::Run& run) {
      const std::uint64_t nodes = run.world().stream("nodes").chance(1, 3) ? 5 : 3;
      Stopping at(run, nodes, 20);
      ScriptClient idle(at.cluster, NodeId{at.other.value() % nodes + 1});
      idle.run("DBSIZE");
      at.serve_all(is_killed ? kill_bound : sigterm_bound,
                   [&] { is_killed ? at.kill() : at.terminate(); });
      at.cluster.run_for(is_killed ? kill_bound : 0s);
      idle.send("DBSIZE");  // this client's node has stale routes for the regions
      at.expect(idle, 20, run.world().now(), sigterm_bound);
    });
}

TEST_CASE("A node that ends in order releases its clients' locks, and others keep theirs") {
  sim::simulate(sim::seeds(20), [](sim::Run& run) {
    Stopping at(run, 3, 1);
    ScriptClient leaver(at.cluster, at.victim), holder(at.cluster, at.other, 1);
    ScriptClient heir(at.cluster, at.other, 2), rival(at.cluster, at.other, 3);
    leaver.run("BEGIN PESSIMISTIC; INCR a");
    start_task(at.cluster, at.victim,
               at.cluster.host(at.victim)->front().session(0).expire_in_time());
    holder.run("BEGIN PESSIMISTIC; INCR b");
    heir.send("BEGIN PESSIMISTIC; INCR a");
    rival.send("BEGIN PESSIMISTIC; INCR b");
    at.cluster.run_for(std::chrono::milliseconds(run.world().stream("age").below(3000)));
    const sim::Time since = run.world().now();
    at.terminate();
    at.expect(heir, 1, since, sigterm_bound);
    at.cluster.run_for(5s);
    check(!rival.answered && holder.run("COMMIT") == "+OK\r\n", "a live client keeps its lock");
    at.expect(rival, 2, run.world().now(), sigterm_bound);
  });
}

TEST_CASE("No client spins while expired locks are spared after a jump of the timestamps") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run, 1, [](NodeConfig& config) { config.has_leases = true; });
    cluster.settle();
    int tries_left = 200;
    cluster.finish(NodeId{1}, [&](Host& host) { return settle_orphan(host, tries_left); });
    check(tries_left > 0, "the client backs off");
  });
}

TEST_CASE("Garbage collection goes on soon after a stall in one of its rounds") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run, 1);
    cluster.settle();
    cluster.run_for(3s);
    patina::mvcc::Timestamp seen = cluster.safepoint();
    const auto has_advanced = [&] { return cluster.safepoint() > seen; };
    check(run.world().run_until(has_advanced, 5s), "a round begins");
    seen = cluster.safepoint();
    run.world().pause(actor(NodeId{1}));
    cluster.run_for(1s);
    run.world().resume(actor(NodeId{1}));
    cluster.run_until("the next round begins", has_advanced, 3s);
  });
}

}  // namespace testkit::cluster
