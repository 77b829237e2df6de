// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReadyLoop: the task that drives all Raft groups of a node. Whenever there is work, it runs one
// turn, which handles the Ready of every group (groups.hpp). It then handles the regions whose
// leader has changed.
//
// Interface:
//   co_await loop.run()         until stop()
//   loop.apply(committed)       applies a region's committed entries; Groups calls it in a turn
//   co_await loop.hand_over()   for a shutdown: transfers all leaderships to other nodes, waits for
//                               this node's own requests to end, and then flushes
//
// Invariants:
//   - however many requests arrive between two turns, they share one write and one sync;
//   - a new leader serves only after it has fetched a fresh timestamp in its term. That timestamp
//     is later than every read that an earlier leader has answered;
//   - each region has at most one such fetch running.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/failover.hpp>
#include <server/raftstore/raft_transport.hpp>
#include <server/raftstore/splitter.hpp>

#include <set>

namespace patina::cluster {

class ReadyLoop {
 public:
  // `pd` is the group of the placement driver, the only one without a region.
  ReadyLoop(const StoreContext& context, ReplicaSet& replicas, Splitter& splitter, GroupDoor& pd,
            const RaftTransport& transport)
      : context_(context),
        replicas_(replicas),
        splitter_(splitter),
        pd_(pd),
        transport_(transport) {}

  Task<void> run();
  void stop();
  void apply(const Committed& committed);
  Task<void> hand_over();
  void transfer_leaders();  // one attempt, without waiting

 private:
  bool is_flush_due() const;
  void after_turn(Replica& replica);
  Task<void> start_leading(GroupId group, raft::Term term);
  bool leads_any() const;
  void transfer_leader(GroupId group, const raft::Status& status);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  Splitter& splitter_;
  GroupDoor& pd_;
  const RaftTransport& transport_;
  Failover failover_{context_};
  std::set<GroupId> starting_;  // new leaders that wait for their timestamp
  bool is_stopped_ = false;
};

}  // namespace patina::cluster
