// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// run_query(words, context): the reply to the command QUERY. docs/queries.md is its manual.
//
// A SELECT runs the plan of task 5f on the nodes that hold the data, and reads at one timestamp.
// Garbage collection keeps the versions at that timestamp, as it does for any transaction. Every
// other statement runs as one transaction, except LOAD SAMPLE, which takes several.
//
// REQUIRES: the words, and all that the context names, outlive the task.
// Thread rule: the executor's thread.
#pragma once

#include <patina/task.hpp>
#include <server/resp/reply.hpp>

#include <string>
#include <vector>

namespace patina::cluster {
class ClusterService;
}
namespace patina::mvcc {
class Service;
}
namespace patina::resp {
class ClusterCommands;
class Footprint;
}  // namespace patina::resp

namespace patina::sql {

struct QueryContext {
  cluster::ClusterService& cluster;  // sends plans to the regions
  mvcc::Service& transactions;       // for reads, writes and lock resolution
  resp::Footprint& footprint;        // the session's share of the node's memory
  resp::Protocol protocol;
  const resp::ClusterCommands& commands;  // knows which nodes are missing
};

Task<std::string> run_query(const std::vector<std::string>& words, QueryContext context);

}  // namespace patina::sql
