// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Strict serializability over several keys. Three clients race in short rounds, and a search looks
// for a serial order that explains all replies of a round and agrees with real time.
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

#include <algorithm>
#include <array>

namespace testkit::cluster {
namespace {

using RaceHistory = std::vector<ScriptedCluster::Exchange>;  // each is one transaction
using RaceModel = std::map<std::string, std::optional<std::string>>;

std::string model_reply(RaceModel& values, const patina::resp::Words& words) {
  namespace resp = patina::resp;
  const auto get = [&](const auto& key) { return resp::maybe(values[key], resp::Protocol::resp2); };
  const auto erase = [&](const auto& key) { return std::exchange(values[key], {}) ? 1 : 0; };
  if (words[0] == "GET") return get(words[1]);
  if (words[0] == "MGET") return resp::list({get(words[1]), get(words[2])});
  if (words[0] == "DEL") {
    int erased = 0;
    for (std::size_t i = 1; i < words.size(); ++i) erased += erase(words[i]);
    return resp::number(erased);
  }
  if (words[0] == "COPY") {
    if (values[words[1]]) values[words[2]] = values[words[1]];
    return resp::number(values[words[1]] ? 1 : 0);
  }
  for (std::size_t i = 1; words[0].ends_with("SET") && i < words.size(); i += 2)
    values[words[i]] = words[i + 1];
  return resp::simple("OK");
}

// The replies to one transaction, if it runs alone.
std::vector<std::string> model_replies(RaceModel& values,
                                       const std::vector<patina::resp::Words>& commands) {
  std::vector<std::string> replies;
  for (const auto& words : commands) replies.push_back(model_reply(values, words));
  if (commands.empty() || commands.front()[0] != "MULTI") return replies;
  const std::string results = patina::resp::list({replies.begin() + 1, replies.end() - 1});
  std::fill(replies.begin() + 1, replies.end(), patina::resp::simple("QUEUED"));
  replies.back() = results;
  return replies;
}

bool has_serial_order(const RaceHistory& history, const RaceModel& before) {
  for (auto first = history.begin(); first != history.end(); ++first) {
    RaceHistory rest = history;
    rest.erase(rest.begin() + (first - history.begin()));
    if (std::ranges::any_of(rest, [&](const auto& each) { return each.answered < first->sent; }))
      continue;
    RaceModel values = before;
    if (model_replies(values, first->commands) == first->replies && has_serial_order(rest, values))
      return true;
  }
  return history.empty();
}

using RaceScripts = std::vector<std::string>;

Task<void> race(ScriptedCluster& cluster, Host& host, sim::Time at, const RaceScripts& scripts,
                RaceHistory& history) {
  co_await patina::sleep_for(at - cluster.world().now());
  for (const std::string& script : scripts) {
    ScriptedCluster::Exchange exchange = co_await cluster.send(host, script);
    if (exchange.replies.back().starts_with("-CONFLICT")) exchange = {};
    history.push_back(std::move(exchange));
    co_await patina::sleep_for(1ms);
  }
}

// The first client is on the distant node. The others begin at random within `spread`.
void check_races(const std::string& setup, const std::array<RaceScripts, 3>& clients,
                 std::uint64_t spread_ms) {
  sim::simulate([&](sim::Run& run) {
    RaceHistory history;
    ScriptedCluster cluster(run);
    cluster.set_distance(100ms);
    patina::base::Random random = cluster.world().stream("races");
    const std::array nodes = {cluster.distant, cluster.nearby[0], cluster.nearby[1]};
    for (int round = 0; round < 12; ++round) {
      cluster.ask(nodes[1], "DEL a; DEL k");
      history = {cluster.ask(nodes[1], setup)};
      const sim::Time begin = cluster.world().now() + 300ms;
      std::size_t count = 1;
      for (std::size_t i = 0; i < clients.size(); ++i) {
        const sim::Time at = begin + std::chrono::milliseconds(i > 0 ? random.below(spread_ms) : 0);
        cluster.start(nodes.at(i),
                      [&](Host& host) { return race(cluster, host, at, clients.at(i), history); });
        count += clients.at(i).size();
      }
      cluster.run_until("all clients have their replies", [&] { return history.size() == count; });
      history.push_back(cluster.ask(nodes[1], "MGET a k"));
      check(has_serial_order(history, {}), "the round has a serial order");
    }
  });
}

}  // namespace

TEST_CASE("SETs, GETs and serializable transactions have one order in real time") {
  const std::string reader = "BEGIN SERIALIZABLE; SLEEP 300; MGET a k; COMMIT";
  const std::string writer = "BEGIN SERIALIZABLE; GET a; SET k 3; COMMIT";
  check_races("SET d 0", {{{"SET a 1"}, {"SET k 2", "GET a"}, {reader}}}, 250);
  check_races("SET d 0", {{{"MSET a 1 k 1"}, {"GET k", "GET a"}, {writer}}}, 400);
}

TEST_CASE("A command that writes one key and only reads another shows no write skew") {
  std::string long_delete = "DEL a k";
  for (int i = 0; i < 300; ++i) long_delete += " d" + std::to_string(i % 2);
  check_races("MSET a 1 k 2", {{{"COPY a k REPLACE"}, {"COPY k a REPLACE"}, {}}}, 1200);
  check_races("SET k 2", {{{"DEL a k"}, {"SET a 1", "MGET a k"}, {}}}, 1200);
  check_races("SET k 2", {{{}, {long_delete}, {"SET a 1", "MGET a k"}}}, 100);
}

TEST_CASE("An EXEC that writes one key and only reads another shows no write skew") {
  check_races("SET d 0", {{{"MULTI; SET a 1; GET k; EXEC"}, {"MULTI; SET k 1; GET a; EXEC"}, {}}},
              1200);
  check_races("SET d 0", {{{"MULTI; GET a; SET k 1; EXEC"}, {"SET a 2", "GET k"}, {}}}, 1200);
}

}  // namespace testkit::cluster
