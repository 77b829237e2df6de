// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RpcDispatcher: decodes each RPC to this node, passes it to the part that serves it, and encodes
// the answer.
//
// Interface:
//   co_await dispatcher.serve(from, bytes)   the handler for Calls
//   dispatcher.on_served(function)           calls it for each RPC, whether answered or cancelled
//
// Invariants: a malformed RPC, or one for a region that is not here, gets a region error.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/deadlock_detector.hpp>
#include <server/node/lock_waits.hpp>
#include <server/node/served_question.hpp>
#include <server/pd/map_server.hpp>
#include <server/pd/region_heartbeats.hpp>
#include <server/pd/scheduler.hpp>
#include <server/raftstore/peer_gate.hpp>

#include <set>
#include <string>
#include <utility>

namespace patina::cluster {

class RpcDispatcher {
 public:
  struct Handlers {
    ReplicaSet& replicas;
    Splitter& splitter;
    SnapshotReceiver& snapshots;
    Membership& membership;
    RegionHeartbeats& heartbeats;
    Scheduler& scheduler;
    MapServer& map_server;
    PeerGate& gate;
    Roster& roster;
  };

  RpcDispatcher(const StoreContext& context, Handlers handlers)
      : context_(context),
        handlers_(handlers),
        lock_waits_(context, handlers.replicas),
        deadlocks_(context, handlers.map_server.door()) {}

  Task<std::string> serve(NodeId from, std::string bytes);
  void on_served(QuestionWatch::Hear hear) { on_served_ = std::move(hear); }

 private:
  Task<Reply> dispatch(NodeId from, Question question);
  Task<Reply> ask_region(AskRegion question);
  Task<Reply> ask_replica(AskRegion question);
  Task<Reply> ask_leader(Replica& replica, AskRegion question);
  Task<Reply> commit(Replica& replica, AskRegion question);
  void count_load(const AskRegion& question);
  Task<Reply> dispatch_about_nodes(NodeId from, Question question);
  void add_split_children(Reply& reply, Epoch asked) const;

  const StoreContext& context_;
  const Handlers handlers_;
  LockWaits lock_waits_;
  DeadlockDetector deadlocks_;
  // Transactions whose Commit failed as too_early, because a reader pushed their min_commit.
  std::set<mvcc::Timestamp> pushed_;
  QuestionWatch::Hear on_served_;
};

}  // namespace patina::cluster
