// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The whole cluster in the simulator: the nodes of `patina node`, on simulated machines, with
// clients that run in them.
//
//   Nodes<Member> nodes(run.world(), members(3));
//   for (int i = 0; i < 3; ++i) nodes.add();
//   nodes.act(NodeId{1}, [&](Member& member) { member.run(client(member)); });
//   run.world().run_for(10s);
#pragma once

#include <patina/mvcc/transaction.hpp>
#include <patina/storage/sqlite_vfs.hpp>
#include <server/node/node.hpp>
#include <testkit/check/isolation.hpp>
#include <testkit/cluster/node_payload.hpp>
#include <testkit/cluster/nodes.hpp>
#include <testkit/sim/run.hpp>
#include <testkit/sim/swarm.hpp>

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using namespace std::chrono_literals;
using patina::Executor;
using patina::Result;
using patina::Task;
using patina::cluster::NodeId;
using patina::cluster::Surroundings;
using patina::mvcc::Transaction;
using patina::mvcc::TransactionOutcome;
using patina::mvcc::Unreachable;
namespace sim = testkit::sim;
namespace isolation = testkit::isolation;

inline patina::cluster::NodeConfig config_of(NodeId id, std::uint64_t nodes) {
  patina::cluster::NodeConfig config;
  config.id = id;
  for (std::uint64_t i = 1; i <= nodes; ++i) config.nodes.push_back(NodeId{i});
  config.seed = id.value();
  config.flush_rows = 64;  // so that flushes, cuts of the log and restarts meet
  config.segment_bytes = 16 << 10;
  config.patience.request = 3s;
  config.patience.attempt = 300ms;
  return config;
}

// A node, and what it stands on. One whose data can't be opened is down until its next restart.
class Member {
 public:
  Member(Surroundings& around, Executor& executor, const patina::cluster::NodeConfig& config)
      : id_(around.id), executor_(executor), vfs_(around.files, {around.id.value(), {}}) {
    patina::storage::SqliteOptions options;
    options.vfs = &vfs_;
    auto sqlite = patina::storage::SqliteEngine::open("rows.db", options);
    if (!sqlite.has_value()) {
      why = sqlite.error().what;
      return;
    }
    sqlite_ = std::move(sqlite.value());
    auto node = patina::cluster::Node::start(config, around, executor, *sqlite_);
    if (!node.has_value()) {
      why = node.error().what;
      return;
    }
    node_ = std::move(node.value());
  }

  std::string why;           // there is no node, if so
  bool has_clients = false;  // since this start

  NodeId id() const { return id_; }
  patina::cluster::Node* node() { return node_.get(); }
  void run(Task<void> client) {
    if (node_) executor_.spawn(std::move(client)).detach();
  }

 private:
  NodeId id_;
  Executor& executor_;
  patina::storage::SqliteVfs vfs_;
  std::unique_ptr<patina::storage::SqliteEngine> sqlite_;
  std::unique_ptr<patina::cluster::Node> node_;
};

// `tune` may change what a node is configured with.
inline testkit::cluster::Nodes<Member>::Start members(
    std::uint64_t count, std::function<void(patina::cluster::NodeConfig&)> tune = {}) {
  tell_payload = tell_node_payload;
  return [count, tune](Surroundings& around, Executor& executor) {
    patina::cluster::NodeConfig config = config_of(around.id, count);
    if (tune) tune(config);
    return std::make_unique<Member>(around, executor, config);
  };
}

}  // namespace testkit::cluster
