// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that commands on many keys read them in batches.
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace read_ahead_test {

using patina::resp::bulk;

constexpr int key_count = 600;
constexpr sim::Duration one_way = 5ms;

// Joins a text for each key. The keys alternate between the cluster's three regions.
std::string for_all_keys(const std::function<std::string(const std::string&)>& text) {
  std::string all;
  for (int i = 0; i < key_count; ++i) all += text("adk"[i % 3] + std::to_string(i));
  return all;
}

std::string all_keys() {
  return for_all_keys([](const std::string& key) { return " " + key; });
}

std::string all_pairs() {
  return for_all_keys([](const std::string& key) { return " " + key + " v" + key; });
}

// Returns the script's last reply. The bound leaves room for the writes, which travel in many RPCs
// because those of this cluster are small.
std::string ask_in_few_trips(ScriptedCluster& cluster, const std::string& script) {
  testkit::step(script.substr(0, 40));
  cluster.run_for(1s);  // until the locks of earlier writes are gone
  const auto exchange = cluster.ask(cluster.distant, script);
  check(exchange.answered - exchange.sent < 2 * one_way * key_count / 4,
        "four keys take less than a round trip");
  return exchange.replies.back();
}

TEST_CASE("A command on many keys takes few round trips") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    cluster.set_distance(one_way);
    const auto ask = [&](const std::string& script) { return ask_in_few_trips(cluster, script); };
    const std::string values =
        "*600\r\n" + for_all_keys([](const std::string& key) { return bulk("v" + key); });
    const std::string gets = for_all_keys([](const std::string& key) { return "; GET " + key; });
    check(ask("MSETNX" + all_pairs()) == ":1\r\n", "MSETNX writes new keys");
    check(ask("MGET" + all_keys()) == values, "MGET gives each value");
    check(ask("EXISTS none" + all_keys() + " a0") == ":601\r\n", "EXISTS counts each key");
    check(ask("MULTI" + gets + "; EXEC") == values, "EXEC gives each value");
    check(ask("BEGIN SERIALIZABLE; MGET" + all_keys()) == values, "so does a transaction");
    check(ask("WATCH a; WATCH" + all_keys() + "; MULTI; SET a 1; EXEC") == "*1\r\n+OK\r\n",
          "unchanged keys let EXEC run");
    check(ask("DEL none" + all_keys()) == ":600\r\n", "DEL counts the keys that exist");
    const std::string rows =
        for_all_keys([](const std::string& key) { return ",('" + key + "')"; });
    const std::string insert = "QUERY \"insert into t values " + rows.substr(1) + "\"";
    check(ask("QUERY 'create table t (k)';" + insert) == ":600\r\n", "insert writes each row");
    check(ask(insert).starts_with("-ERR the key"), "insert finds a key that exists");
  });
}

TEST_CASE("Reads in batches see the transaction's own writes and large values, and are validated") {
  sim::simulate([](sim::Run& run) {
    ScriptedCluster cluster(run);
    const std::string large(small_value_bytes, 'x');
    cluster.ask(cluster.distant, "MSET" + all_pairs() + "; SET d301 " + large);
    const std::string values = for_all_keys([&](const std::string& key) {
      return key == "k5" ? "$-1\r\n"
                         : bulk(key == "a3"     ? "own"
                                : key == "d301" ? large
                                                : "v" + key);
    });
    const std::string script =
        "BEGIN SERIALIZABLE; SET a3 own; DEL k5; MGET" + all_keys() + "; SLEEP 2000; COMMIT";
    std::optional<ScriptedCluster::Exchange> reader;
    const FaultyCluster::Client read = [&](Host& host) -> Task<void> {
      reader = co_await cluster.send(host, script);
    };
    cluster.start(cluster.distant, read);
    cluster.run_for(1500ms);
    cluster.ask(cluster.nearby[0], "SET k599 changed");
    cluster.run_until("the reader ends", [&] { return reader.has_value(); });
    check(reader->replies[3] == "*600\r\n" + values, "each key has its value");
    check(reader->replies[4].starts_with("-CONFLICT k599"), "a change of a key is a conflict");
  });
}

}  // namespace read_ahead_test
}  // namespace testkit::cluster
