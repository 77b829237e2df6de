// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LockWaits: where requests for pessimistic locks wait at a region's leader (WaitQueue, 4g).
//
// Interface:
//   co_await waits.hold(question)   serves a Hold (a request for a pessimistic lock). It waits at
//                                   most lock_wait_round() for the key, and then answers `blocked`.
//                                   The client then resolves the lock if it has expired, and
//                                   retries
//   waits.on_request(request)       wakes the first waiter of each key that the request may unlock.
//                                   Call it just before the replica executes the request, so that
//                                   the waiter's lock is proposed right after the unlocking
//
// Waiters are served in the order of their arrival. A waiter keeps its place from one round (one
// RPC) to the next. Before any other request can take a free key, the leader repeats the first
// waiter's request on its behalf.
//
// A wait for a pessimistic lock is reported to the deadlock detector in each round. A wait for any
// other lock is not reported, because it cannot be part of a cycle: that lock's owner is
// committing, and never waits for a pessimistic lock (commit_modes.hpp).
// Invariants: nothing here is durable, and a lost wake-up costs one round.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica_set.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>

namespace patina::mvcc {
class WaitQueue;
}

namespace patina::cluster {

// The length of one round of waiting. It ends well before the client would try another node.
inline std::chrono::milliseconds lock_wait_round(const NodeConfig& config) {
  return config.patience.attempt / 2;
}

class LockWaits {
 public:
  LockWaits(const StoreContext& context, ReplicaSet& replicas);

  // REQUIRES: question.request is a Hold.
  Task<Reply> hold(AskRegion question);
  void on_request(const mvcc::Request& request);

 private:
  struct Waiter;

  std::shared_ptr<Waiter> enter(AskRegion question);
  Task<Reply> wait_one_round(Waiter& waiter);
  void grant_to_first(const std::string& key);
  Task<std::optional<Reply>> find_deadlock(mvcc::Timestamp waiter, mvcc::Blocker blocker,
                                           Time deadline);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  std::shared_ptr<mvcc::WaitQueue> queue_;  // shared with the tasks that have a place in it
  std::map<std::pair<std::string, mvcc::Timestamp>, std::shared_ptr<Waiter>> waiters_;
  Time next_sweep_{};
};

}  // namespace patina::cluster
