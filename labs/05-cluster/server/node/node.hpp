// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node: one node of the cluster, on a machine or in the simulator.
//
// Interface:
//   Node::start(config, surroundings, executor, sqlite)   a Result: the node, with the data of its
//                                  folder, or why it can't start
//   node.service()                 the cluster, for transactions that begin here
//   node.status()                  what it holds, leads and knows
//   node.view()                    the rows of all its regions, as they are now
//   node.silent()                  other nodes that have said nothing for an election's time
//   co_await node.survey()            which replicas of any node are behind (surveyor.hpp)
//   co_await node.check_health()   why this node cannot serve; empty: it can (reachability.hpp)
//   co_await node.hand_over()      for an orderly end: other nodes take over what it leads, and its
//                                  rows go to SQLite
//   co_await node.remove(id)       retires a node; true once it is removed, so ask again until then
//   node.on_address(function)      calls it for each node that has joined, now and later
//   node.failure()                 why it has stopped by itself. After damaged_rows, here or from
//                                  start(), open the rows anew (data_folder.hpp) and start again
//   node.fail(error)               stops it, as if it had found the error itself
//   node.log_extent()              which files the WAL has, and where it was last written
//   node.on_failure(function)      calls the function when this happens
//   node.on_served(function)       calls it for each question that this node has served. Set it
//                                  before the executor runs; it must outlive the executor's tasks
//
// Node owns the parts of the server and wires them (node.cpp). docs/database.md follows a write and
// a restart through them.
// Lifetime: surroundings and executor must outlive the node. Its tasks must end before it does:
// cancel them first, or destroy the executor. Thread rule: the executor's thread.
#pragma once

#include <patina/storage/sqlite_engine.hpp>
#include <server/client/cluster_service.hpp>
#include <server/common/node_config.hpp>
#include <server/common/node_error.hpp>
#include <server/node/replica_survey.hpp>
#include <server/node/served_question.hpp>
#include <server/node/surroundings.hpp>
#include <server/wal/log_extent.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

class Node final {
 public:
  using Started = Result<std::unique_ptr<Node>, NodeError>;

  static Started start(NodeConfig config, Surroundings surroundings, Executor& executor,
                       storage::SqliteEngine& sqlite);
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;
  ~Node();

  const NodeConfig& config() const;
  ClusterService& service();
  NodeStatus status() const;
  std::unique_ptr<storage::View> view() const;
  std::vector<NodeId> silent() const;
  Task<ReplicaSurvey> survey();
  Task<std::string> check_health();
  Task<void> hand_over();
  Task<Result<bool, mvcc::Unreachable>> remove(NodeId id);
  void on_address(std::function<void(NodeId, const std::string&)> hear);

  LogExtent log_extent() const;
  void fail(const NodeError& error);
  const std::optional<NodeError>& failure() const;
  void on_failure(std::function<void(const NodeError&)> hear);
  void on_served(QuestionWatch::Hear hear);

 private:
  struct Parts;

  explicit Node(std::unique_ptr<Parts> parts);

  std::unique_ptr<Parts> parts_;
};

}  // namespace patina::cluster
