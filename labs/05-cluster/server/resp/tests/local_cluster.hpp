// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LocalCluster: a fake cluster for tests of sessions. It has one store in memory, and tracks open
// transactions as a node does.
//
// Interface:
//   LocalCluster cluster(driver)
//   cluster.on_call      sees each request first, and may fail it
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/direct_store.hpp>
#include <patina/storage/memory_engine.hpp>
#include <server/resp/session.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

namespace patina {

struct LocalCluster final : mvcc::Service, resp::ClusterCommands {
  explicit LocalCluster(Driver& driver) : time(driver), open(driver) {}

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    return store.timestamp();
  }
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request request) override {
    if (on_call)
      if (auto failure = on_call(request)) co_return unexpected(std::move(*failure));
    co_return store.execute_now(request);
  }
  Task<std::string> status() override { co_return "fine"; }
  std::string info() override { return "fine"; }
  Task<std::string> split(std::string) override { co_return "+OK\r\n"; }
  std::int64_t leader(const std::string&) const override { return 0; }
  std::string missing() const override { return ""; }
  cluster::OpenTransactions* open_transactions() override { return &open; }
  Task<std::string> remove_node(std::uint64_t id) override {
    co_return resp::error("PENDING node " + std::to_string(id));
  }

  storage::MemoryEngine engine;
  mvcc::DriverTimeOfDay time;
  mvcc::DirectStore store{engine, time};
  cluster::OpenTransactions open;
  std::function<std::optional<mvcc::Unreachable>(const mvcc::Request&)> on_call;
};

}  // namespace patina
