// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StoreContext: references to the objects that all parts of a node share. Node owns the objects.
//
// Interface:
//   trouble_of(kind, what)   a region error, as an answer to an RPC
// Lifetime: everything named here outlives the parts and their tasks.
// Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/storage/layered_engine.hpp>
#include <server/common/node_config.hpp>
#include <server/raftstore/flusher.hpp>
#include <server/raftstore/replica.hpp>

#include <string>

namespace patina::cluster {

struct StoreContext {
  const NodeConfig& config;
  Executor& executor;
  Driver& driver;
  Signal& work;  // wakes the Ready loop; set it after giving input to a Raft group
  storage::LayeredEngine& rows;
  NodeStore& store;
  Groups& groups;
  Flusher& flusher;
  Calls& calls;
  ClusterService& client;  // for RPCs to the placement driver
};

Trouble trouble_of(Trouble::Kind kind, std::string what = {});

}  // namespace patina::cluster
