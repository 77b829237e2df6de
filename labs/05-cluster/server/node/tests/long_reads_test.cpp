// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests reads that take many steps: scans over deleted keys, snapshots, and the search for a split
// key.
#include <server/node/tests/script_client.hpp>

#include <patina/cluster/region_map.hpp>
#include <server/client/query.hpp>
#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace {

using patina::cluster::ClusterService;
using patina::mvcc::Scan;
using LiveKeys = std::vector<std::string>;

void keep_all_versions(NodeConfig& config) {
  config.keep_versions = 0s;
  config.rpc.batch_rows = 4;
}

// Writes k100 to k699, and deletes all but `live`.
void leave_only(FaultyCluster& cluster, const LiveKeys& live) {
  ScriptClient client(cluster, NodeId{1});
  for (int first = 100; first < 700; first += 50) {
    std::string put = "MSET", erase = "; DEL";
    for (int i = first; i < first + 50; ++i) {
      const std::string key = "k" + std::to_string(i);
      put += " " + key + " v";
      if (std::ranges::count(live, key) == 0) erase += " " + key;
    }
    check(client.run(put + erase).starts_with(':'), "the keys are deleted");
  }
  cluster.run_for(1s);
}

Task<void> scan_both_ways(ClusterService& service, LiveKeys live) {
  const auto now = co_await service.timestamp();
  for (int way = 0; way < 2; ++way, std::ranges::reverse(live)) {
    const patina::mvcc::Request scan = Scan{"", std::nullopt, now.value(), 9, way == 1, {}};
    const auto answer = co_await service.call(scan);
    LiveKeys found;
    for (const Scan::Row& row : std::get<Scan::Answer>(answer.value()).rows)
      found.push_back(row.key);
    check(found == live, "a scan finds each live key");
  }
  patina::cluster::Plan plan;
  plan.columns.push_back(0);
  const patina::cluster::KeyRange all;
  const auto rows = co_await patina::cluster::query(service, plan, all, now.value());
  check(rows.value().size() == live.size(), "a query finds each live key");
}

Task<void> scan_in_one_rpc(ClusterService& service) {
  const auto now = co_await service.timestamp();
  const patina::cluster::Route route = *service.map().find("k1");
  const Scan scan{"k101", std::nullopt, now.value(), 1, false, {}};
  const patina::cluster::Question question =
      patina::cluster::AskRegion{route.region.group, route.region.epoch, scan};
  patina::cluster::Asker& asker = service.asker();
  patina::cluster::Attempt attempt;
  const auto reply = co_await asker.ask_replica(route.leader, question, asker.deadline(), attempt);
  check(!reply, "the leader takes many steps");
}

TEST_CASE("Scans and queries find the keys behind deleted ones") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run, 3, keep_all_versions);
    cluster.settle();
    const LiveKeys live = {"k100", "k450", "k523", "k524", "k699"};
    leave_only(cluster, live);
    const auto scan = [&](Host& host) { return scan_both_ways(host.node()->service(), live); };
    cluster.finish(NodeId{1}, scan);
    cluster.finish(NodeId{1}, [](Host& host) { return scan_in_one_rpc(host.node()->service()); });
    cluster.split("k400");
    cluster.node(NodeId{2})->service().read_from(NodeId{2});
    cluster.finish(NodeId{2}, scan);
  });
}

TEST_CASE("A snapshot's lease holds back garbage collection, until it lapses") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    ScriptClient one(cluster, NodeId{1}), two(cluster, NodeId{2});
    const std::string opened = one.run("SET a old; SNAPSHOT OPEN");
    const std::string at = std::to_string(std::stoull(opened.substr(opened.find('\n'))));
    one.run("MSET a new b new");
    cluster.run_for(20s);
    const std::string read = "SNAPSHOT READ " + at + " ''";
    check(two.run(read) == "*3\r\n$-1\r\n$1\r\na\r\n$3\r\nold\r\n", "any node reads the snapshot");
    check(two.run("SNAPSHOT READ 9000000000000000000 a").starts_with("-ERR"), "not the future");
    cluster.run_for(40s);
    check(two.run(read).ends_with("are gone\r\n"), "a lapsed snapshot is an error");
  });
}

TEST_CASE("A region that has grown before a restart is split down to its size") {
  sim::simulate([](sim::Run& run) {
    std::uint64_t region_bytes = 1 << 20;
    FaultyCluster cluster(run, 1, [&](NodeConfig& config) { config.region_bytes = region_bytes; });
    cluster.settle();
    ScriptClient client(cluster, NodeId{1});
    for (int i = 10; i < 42; ++i)
      client.run("SET " + std::to_string(i) + " " + std::string(999, 'v'));
    region_bytes = 5000;
    cluster.restart(NodeId{1});
    cluster.run_until("there are eight regions",
                      [&] { return cluster.node(NodeId{1})->status().routes.size() >= 8; });
  });
}

}  // namespace
}  // namespace testkit::cluster
