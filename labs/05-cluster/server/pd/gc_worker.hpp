// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// GcWorker: runs on the placement driver's leader. It advances the safepoint, and garbage-collects
// the versions that no read at or after the safepoint needs (4j).
//
// Interface: co_await worker.run(), for as long as the node lives. REQUIRES: keep_versions > 0.
//
// Each round asks every node for its oldest open transaction. The answer acts as a lease: if a node
// goes silent, its last answer holds the safepoint back for three times the request timeout. After
// that, the safepoint may pass the node's old transactions, and replicas refuse them with a final
// error.
// Invariants: the safepoint is at least keep_versions old, and before each open transaction of a
// node whose lease has not expired. It is harmless if an old and a new leader run a round at the
// same time.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <map>
#include <optional>

namespace patina::cluster {

class GcWorker {
 public:
  GcWorker(const StoreContext& context, const GroupDoor& pd) : context_(context), pd_(pd) {}

  Task<void> run();

 private:
  struct Lease {
    mvcc::Timestamp oldest;  // 0: the node has not answered this leader yet
    Time until{};
  };

  Task<std::optional<mvcc::Timestamp>> next_safepoint();

  const StoreContext& context_;
  const GroupDoor& pd_;
  std::map<NodeId, Lease> leases_;
  raft::Term term_;  // the term in which leases_ was filled
};

}  // namespace patina::cluster
