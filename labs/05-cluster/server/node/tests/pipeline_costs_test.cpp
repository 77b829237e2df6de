// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests what pipelines over several regions cost, in RPCs and in memory.
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace {

using RpcCounts = std::map<std::string_view, int>;

void with_rpc_counts(const std::function<void(ScriptedCluster&, RpcCounts&)>& story) {
  sim::simulate([&](sim::Run& run) {
    RpcCounts rpcs;
    ScriptedCluster cluster(run);
    for (const NodeId id : cluster.members())
      cluster.node(id)->on_served([&](const auto& served) { ++rpcs[served.kind]; });
    story(cluster, rpcs);
  });
}

Task<void> send_and_forget(ScriptedCluster& cluster, Host& host, std::string script) {
  static_cast<void>(co_await cluster.send(host, std::move(script)));
}

Task<void> get_into(ScriptedCluster& cluster, Host& host, std::string key, std::string& reply) {
  std::string script = "GET " + key;
  const auto told = co_await cluster.send(host, std::move(script));
  reply = told.replies.front();
}

// Puts two reads into one batch: one with a timestamp from before a write, and one from after it.
Task<void> read_around_a_write(ScriptedCluster& cluster, Host& host, bool is_older_first) {
  auto& service = host.node()->service();
  co_await send_and_forget(cluster, host, "SET a1 old");
  const auto before = co_await service.timestamp();
  co_await send_and_forget(cluster, host, "SET a1 new");
  const auto after = co_await service.timestamp();
  auto first = service.get_batcher().get("a1", (is_older_first ? before : after).value());
  auto second = service.get_batcher().get("a1", (is_older_first ? after : before).value());
  auto& newer = is_older_first ? second : first;
  const auto value = co_await newer;
  check(value.has_value() && value.value() == "new", "a read sees each write that preceded it");
}

}  // namespace

TEST_CASE("Pipelines over different sets of regions share a transaction") {
  with_rpc_counts([](ScriptedCluster& cluster, RpcCounts& rpcs) {
    cluster.start(cluster.distant, [&](Host& host) {
      host.run(send_and_forget(cluster, host, "SET a1 v; SET d1 v"));
      host.run(send_and_forget(cluster, host, "SET d2 v; SET k2 v"));
      return send_and_forget(cluster, host, "SET k3 v; SET a3 v");
    });
    check(cluster.ask(cluster.distant, "SLEEP 200; DBSIZE").replies[0] == ":9\r\n", "all commit");
    check(rpcs["prewrite"] == 3, "each region gets one prewrite");
  });
}

TEST_CASE("A pipeline of GETs asks each region once, and again for values that do not fit") {
  with_rpc_counts([](ScriptedCluster& cluster, RpcCounts& rpcs) {
    for (const std::size_t bytes : {0U, 1U, 700U}) {
      std::string script = "GET k";
      std::vector<std::string> expected = {patina::resp::bulk("0")};
      for (std::size_t i = 30; i > 0; --i) {
        const std::string key = "adk"[i % 3] + std::to_string(i);
        const std::string value(bytes, static_cast<char>('a' + i / 2));
        if (i % 2 == 0) cluster.ask(cluster.distant, ("SET " + key).append(" '" + value + "'"));
        script += "; GET " + key;
        expected.push_back(i % 2 == 0 ? patina::resp::bulk(value) : "$-1\r\n");
      }
      rpcs.clear();
      check(cluster.ask(cluster.distant, script).replies == expected, "each GET has its value");
      check(bytes == 700 ? rpcs["get"] > 3 : rpcs["get"] == 3, "each region is asked once");
    }
  });
}

TEST_CASE("Single GETs of many clients ask each region once") {
  with_rpc_counts([](ScriptedCluster& cluster, RpcCounts& rpcs) {
    const std::vector<std::string> keys = {"a2", "k1", "a-none", "a1", "k1", "a2"};
    for (const std::size_t bytes : {1U, 3000U}) {
      std::vector<std::string> expected, replies(keys.size());
      for (const std::string& key : keys) {
        const std::string value = key + std::string(bytes, 'v');
        const bool exists = key != "a-none";
        if (exists) cluster.ask(cluster.distant, ("SET " + key).append(" " + value));
        expected.push_back(exists ? patina::resp::bulk(value) : "$-1\r\n");
      }
      rpcs.clear();
      cluster.start(cluster.distant, [&](Host& host) {
        for (std::size_t i = 1; i < keys.size(); ++i)
          host.run(get_into(cluster, host, keys[i], replies[i]));
        return get_into(cluster, host, keys[0], replies[0]);
      });
      cluster.run_for(1s);
      check(replies == expected, "each GET has its value");
      check(bytes > 1 ? rpcs["get"] > 2 : rpcs["get"] == 2, "each region is asked once");
    }
  });
}

TEST_CASE("A batch of GETs reads at the newest of their timestamps") {
  with_rpc_counts([](ScriptedCluster& cluster, RpcCounts&) {
    for (const bool is_older_first : {true, false})
      cluster.finish(cluster.distant, [&](Host& host) {
        return read_around_a_write(cluster, host, is_older_first);
      });
  });
}

TEST_CASE("The locks of a committed transaction take little of the flush budget") {
  with_rpc_counts([](ScriptedCluster& cluster, RpcCounts&) {
    const auto bytes_of = [&](const std::string& script) {
      cluster.finish(cluster.distant, [](Host& host) { return host.node()->hand_over(); });
      cluster.ask(cluster.distant, script + "; SLEEP 300");
      return cluster.node(cluster.distant)->status().backlog_bytes;
    };
    cluster.run_for(1s);  // until the locks of earlier writes are gone
    const std::uint64_t one_phase = bytes_of("MSET a1 v a2 v");
    check(bytes_of("MSET a3 v k3 v") < 2 * one_phase, "locks take less than their records");
  });
}

}  // namespace testkit::cluster
