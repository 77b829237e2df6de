// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DeadlockDetector: the cluster's wait-for graph (Deadlocks, 4g), at the placement driver's leader.
//
// Interface:
//   detector.answer(report)   records that one transaction waits for another. Returns Noted, or the
//                             cycle (a deadlock) that this wait would close
//
// A transaction has one outgoing edge, which its next report replaces. An edge expires unless it is
// reported again. So no message is needed when a wait ends, and a new leader has the whole graph
// after one round of reports (lock_waits.hpp).
// Invariants: only the wait that would close a cycle is refused. An outdated edge normally points
// to a transaction that has ended, and so is in no cycle. An outdated edge can cause a false
// deadlock only in the short time between its waiter giving up and the edge expiring.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <map>
#include <memory>
#include <string>

namespace patina::mvcc {
class Deadlocks;
}

namespace patina::cluster {

class DeadlockDetector {
 public:
  DeadlockDetector(const StoreContext& context, GroupDoor& pd);
  DeadlockDetector(const DeadlockDetector&) = delete;
  DeadlockDetector& operator=(const DeadlockDetector&) = delete;
  DeadlockDetector(DeadlockDetector&&) = delete;
  DeadlockDetector& operator=(DeadlockDetector&&) = delete;
  ~DeadlockDetector();

  Reply answer(const ReportWait& report);

 private:
  struct Edge {
    std::string key;
    Time until;
  };

  const StoreContext& context_;
  GroupDoor& pd_;
  std::unique_ptr<mvcc::Deadlocks> graph_;
  std::map<mvcc::Timestamp, Edge> edges_;  // the graph's edges, by waiter
};

}  // namespace patina::cluster
