// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Front: what clients and people reach of a node: the port for Redis' clients, and the pages.
//
// Interface:
//   Front front(io, executor, node, measures, offload, data_folder)
//   front.guard(guards, log)      before listen: who is served
//   front.admit(limits, bytes)    before listen: so many connections, and so much memory for them
//   front.listen(redis, http)     Result: how to reach both, for people, or why a port can't be had
//   front.close()                 no new clients
// Lifetime: all that it is given outlives it, but the executor's tasks end first.
// Thread rule: the executor's thread.
#pragma once

#include "backup/restore_status.hpp"
#include "blocked_clients.hpp"
#include "key_count.hpp"
#include "measures.hpp"
#include "status/metrics_text.hpp"
#include "status/site.hpp"
#include "status/status_text.hpp"
#include "status/survey_text.hpp"
#include "status/zone_status.hpp"

#include <patina/cluster/region_map.hpp>
#include <patina/timer.hpp>
#include <server/http/server.hpp>
#include <server/net/descriptors.hpp>
#include <server/node/node.hpp>
#include <server/query/run_query.hpp>
#include <server/resp/server.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace patina::app {

class Commands final : public resp::ClusterCommands {
 public:
  Commands(cluster::Node& node, Executor& executor, const BlockedClients& blocked)
      : node_(node), blocked_(blocked), keys_(node, executor) {}
  void count(const resp::Server& server) { server_ = &server; }
  void on_served() { ++served_; }

  Task<std::string> status() override {
    // The time is short, because `patina status` has to answer even if there is no quorum.
    const Obstacle restore = co_await restore_obstacle(node_, std::chrono::milliseconds(500));
    std::string remarks = node_.service().open_transactions().lock_holders();
    if (restore && restore->is_final) remarks += restore->why + "\n";
    std::vector<cluster::RegionSeen> placement = co_await ask_placement(node_);
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    const cluster::NodeStatus status = placed_status(node_, std::move(placement));
    co_return status_text(status, node_.silent(), survey) + remarks;
  }
  Task<std::string> ready() override {
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    if (!survey.is_ready())
      co_return resp::error("PENDING " + unready_text(survey, node_.silent()));
    const Obstacle restore = co_await restore_obstacle(node_);
    if (restore) co_return resp::error((restore->is_final ? "" : "PENDING ") + restore->why);
    co_return survey.fragile > 0 ? resp::bulk(fragile_text(survey)) : resp::simple("OK");
  }
  Task<std::string> health() override {
    const Obstacle obstacle = co_await health_obstacle(node_);
    if (!obstacle) co_return resp::simple("OK");
    co_return resp::error((obstacle->is_final ? "" : "UNREACHABLE ") + obstacle->why);
  }
  Task<std::string> log_positions() override {
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    if (survey.leaderless > 0)
      co_return resp::error("UNREACHABLE not every leader has told its commit index");
    co_return resp::bulk(positions_text(survey));
  }
  std::string info() override {
    return info_text(node_.status(),
                     {server_->clients(), blocked_.count(), server_->connections_received(),
                      served_, resident_bytes(), keys_.latest()});
  }
  Task<std::string> split(std::string key) override {
    const auto regions = co_await node_.service().split(std::move(key));
    if (!regions.has_value()) co_return resp::error("UNREACHABLE " + regions.error().why);
    if (regions.value().size() < 2)
      co_return resp::error("ERR a region begins at that key already");
    co_return resp::simple("OK");
  }
  Task<std::string> query(const resp::Words& words, mvcc::Service& service,
                          resp::Footprint& footprint, resp::Protocol protocol) override {
    return sql::run_query(words, {node_.service(), service, footprint, protocol, *this});
  }
  cluster::ClusterService* cluster_service() override { return &node_.service(); }
  cluster::OpenTransactions* open_transactions() override {
    return &node_.service().open_transactions();
  }

  Task<std::string> remove_node(std::uint64_t id) override {
    const cluster::NodeId node{id};
    const bool is_own = node == node_.config().id;
    is_removal_awaited_ = is_removal_awaited_ || is_own;
    // A node that learns of its removal from a peer stops its RPCs, so this one may get no answer.
    Task<std::string> asking = ask_to_remove(node);
    while (!is_own || !owes_removal()) {
      auto reply = co_await timeout(std::chrono::milliseconds(100), asking);
      if (reply.has_value() && !(is_own && owes_removal())) co_return std::move(reply.value());
    }
    co_return resp::simple("OK");
  }

  // Has this node been removed at the request of its own client, who still asks once a second?
  bool owes_removal() const {
    return is_removal_awaited_ && node_.failure() &&
           node_.failure()->kind == cluster::NodeError::Kind::removed;
  }

  // LEADER cannot wait for the placement driver.
  Task<void> watch_elsewhere() {
    for (;;) {
      cluster::NodeStatus status = co_await cluster_status(node_);
      elsewhere_ = std::move(status.elsewhere);
      co_await sleep_for(std::chrono::seconds(1));
    }
  }

  std::int64_t leader(const std::string& key) const override {
    for (const cluster::RegionSeen& seen : elsewhere_)
      if (seen.region.keys.has(key)) return static_cast<std::int64_t>(seen.leader.value());
    for (const cluster::GroupStatus& group : node_.status().groups)
      if (group.group != cluster::map_group && group.region.keys.has(key))
        return static_cast<std::int64_t>(group.raft.leader.value());
    return 0;
  }
  std::string missing() const override {
    const auto silent = node_.silent();
    const cluster::NodeStatus status = node_.status();
    if (silent.empty() && status.slow_sync_ms > 0)
      return slow_disk_text(status.id, status.slow_sync_ms);
    if (!status.zones.is_empty()) return lost_quorum_text(status, silent);
    const std::size_t all = node_.config().nodes.size();
    if (2 * (all - silent.size()) > all) return {};
    return "no quorum: " + silent_text(silent) + ", and " + std::to_string(all / 2 + 1) + " of " +
           std::to_string(all) + " nodes are needed";
  }

 private:
  Task<std::string> ask_to_remove(cluster::NodeId node) {
    const auto is_removed = co_await node_.remove(node);
    if (!is_removed.has_value())
      co_return resp::error((is_removed.error().is_final ? "ERR " : "UNREACHABLE ") +
                            is_removed.error().why);
    if (is_removed.value()) co_return resp::simple("OK");
    co_return resp::error("PENDING node " + raft::to_string(node) +
                          " is still in some Raft groups");
  }

  cluster::Node& node_;
  const BlockedClients& blocked_;
  KeyCount keys_;
  const resp::Server* server_ = nullptr;
  std::vector<cluster::RegionSeen> elsewhere_;
  bool is_removal_awaited_ = false;
  std::uint64_t served_ = 0;
};

class Front {
 public:
  using Endpoint = asio::ip::tcp::endpoint;

  Front(asio::io_context& io, Executor& executor, cluster::Node& node, Measures& measures,
        Offload& offload, const std::string& data_folder)
      : service_(node.service().restore_gate()),
        commands_(node, executor, service_),
        clients_(io, executor, service_, commands_),
        site_(node, clients_, measures, offload, data_folder),
        pages_(io, executor,
               [this](http::Request asked) { return site_.answer(std::move(asked)); }) {
    node.service().enable_async_commit();
    commands_.count(clients_);
    clients_.route_by([&node](std::string_view key) -> std::uint64_t {
      const cluster::Route* const route = node.service().map().find(key);
      return route == nullptr ? 0 : route->region.group.value();
    });
    clients_.on_served([this, &measures](const resp::Served& served) {
      commands_.on_served();
      measures.take(served);
    });
    node.on_served([&measures](const cluster::ServedQuestion& served) { measures.take(served); });
    if (node.config().planner) executor.spawn(commands_.watch_elsewhere()).detach();
  }
  Front(const Front&) = delete;
  Front& operator=(const Front&) = delete;

  void guard(const access::Guards& guards, const Log& log) {
    clients_.guard(guards, log);
    site_.guard(guards, log);
  }
  void admit(const access::ConnectionLimits& limits, std::size_t bytes) {
    clients_.admit(limits.clients);
    clients_.limit_spool_files(limits.spool_files);
    pages_.limit_connections(limits.http_clients);
    clients_.limit_memory(bytes);
  }
  Result<std::string, std::string> listen(const Endpoint& redis, const Endpoint& http,
                                          int kept_port) {
    const auto clients_at = clients_.listen(redis, kept_port);
    if (!clients_at.has_value()) return unexpected(clients_at.error());
    const auto pages_at = pages_.listen(http);
    if (!pages_at.has_value()) return unexpected(pages_at.error());
    return "redis-cli -p " + std::to_string(clients_at.value().port()) +
           ", http://127.0.0.1:" + std::to_string(pages_at.value().port());
  }

  bool owes_removal() const { return commands_.owes_removal(); }
  int share_port() { return clients_.share_port(); }  // as resp::Server says

  Task<void> drain() { return clients_.drain(); }
  void close() {
    clients_.close();
    pages_.close();
  }

 private:
  BlockedClients service_;
  Commands commands_;
  resp::Server clients_;
  Site site_;
  http::Server pages_;
};

}  // namespace patina::app
