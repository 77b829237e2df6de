// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RespFront: the layers that `patina node` puts between a node and its Redis clients, but without
// the sockets.
//
// Interface:
//   RespFront front(node, executor)
//   front.session(number)      the Session of that connection, which is opened on first use
//   front.disconnect(number)
//   front.batcher(), abandoning()
//                              the Batcher and the AbandoningService that a Pipeline needs
// Lifetime: the node outlives it, and it outlives the executor's tasks. Thread rule: one thread.
#pragma once

#include <patina/cluster/region_map.hpp>
#include <server/node/node.hpp>
#include <server/query/run_query.hpp>
#include <server/resp/abandoning_service.hpp>
#include <server/resp/batcher.hpp>
#include <server/resp/session.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace testkit::cluster {

class RespFront final : public patina::resp::ClusterCommands {
 public:
  RespFront(patina::cluster::Node& node, patina::Executor& executor)
      : service_(node.service()),
        executor_(executor),
        batcher_(service_, executor, cursors_, *this) {
    batcher_.route_by([this](std::string_view key) -> std::uint64_t {
      const patina::cluster::Route* const route = service_.map().find(key);
      return route == nullptr ? 0 : route->region.group.value();
    });
  }

  patina::resp::Session& session(int number) {
    return sessions_.try_emplace(number, abandoning_, executor_, cursors_, *this).first->second;
  }
  patina::resp::Batcher& batcher() { return batcher_; }
  patina::resp::AbandoningService& abandoning() { return abandoning_; }
  void disconnect(int number) { sessions_.erase(number); }

  patina::Task<std::string> status() override { co_return ""; }
  std::string info() override { return ""; }
  patina::Task<std::string> split(std::string) override { co_return "-ERR not here\r\n"; }
  [[nodiscard]] std::int64_t leader(const std::string&) const override { return 0; }
  [[nodiscard]] std::string missing() const override { return ""; }
  patina::Task<std::string> query(const patina::resp::Words& words, patina::mvcc::Service& service,
                                  patina::resp::Footprint& footprint,
                                  patina::resp::Protocol protocol) override {
    return patina::sql::run_query(words, {service_, service, footprint, protocol, *this});
  }
  patina::cluster::ClusterService* cluster_service() override { return &service_; }
  patina::cluster::OpenTransactions* open_transactions() override {
    return &service_.open_transactions();
  }

 private:
  patina::cluster::ClusterService& service_;
  patina::resp::AbandoningService abandoning_{service_};
  patina::Executor& executor_;
  patina::resp::ScanCursors cursors_;
  patina::resp::Batcher batcher_;
  std::map<int, patina::resp::Session> sessions_;
};

}  // namespace testkit::cluster
