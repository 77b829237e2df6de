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

patina::cluster::NodeConfig config_of(NodeId id, std::uint64_t nodes);

// A node, and what it stands on. One whose data can't be opened is down until its next restart.
class Member {
 public:
  Member(Surroundings& around, Executor& executor, const patina::cluster::NodeConfig& config);

  std::string why;           // there is no node, if so
  bool has_clients = false;  // since this start

  NodeId id() const { return id_; }
  patina::cluster::Node* node() { return node_.get(); }
  void run(Task<void> client);

 private:
  NodeId id_;
  Executor& executor_;
  patina::storage::SqliteVfs vfs_;
  std::unique_ptr<patina::storage::SqliteEngine> sqlite_;
  std::unique_ptr<patina::cluster::Node> node_;
};

// `tune` may change what a node is configured with.
testkit::cluster::Nodes<Member>::Start members(
    std::uint64_t count, std::function<void(patina::cluster::NodeConfig&)> tune = {});

}  // namespace testkit::cluster
