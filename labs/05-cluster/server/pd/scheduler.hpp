// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scheduler: the placement driver's side of region heartbeats. On PD's leader it collects them,
// runs the planner once a second, and answers each heartbeat with that region's next instruction.
// With zones it also places the votes and the leader of PD's own group.
//
// Interface:
//   scheduler.tick(now)                     call it once a second, on every node
//   co_await scheduler.on_heartbeat(seen)   the answer to DescribeRegion
//   scheduler.placement()                   the answer to AskPlacement
//
// Invariants: the scheduler plans only after a majority has confirmed that this node leads. None of
// its state is durable (advisor.hpp).
// Thread rule: the executor's thread.
#pragma once

#include <server/pd/advisor.hpp>
#include <server/pd/roster.hpp>
#include <server/raftstore/raft_transport.hpp>
#include <server/raftstore/store_context.hpp>

namespace patina::cluster {

class Scheduler {
 public:
  Scheduler(const StoreContext& context, GroupDoor& pd, const RaftTransport& transport,
            Roster& roster)
      : context_(context), pd_(pd), transport_(transport), roster_(roster) {}

  void tick(Time now);
  Task<Reply> on_heartbeat(RegionSeen seen);
  Reply placement() const;

 private:
  Picture picture() const;
  void place_pd(const raft::Status& status, raft::Index earlier_commit);

  const StoreContext& context_;
  GroupDoor& pd_;
  const RaftTransport& transport_;
  Roster& roster_;
  Advisor advisor_;
  // The commit index at the last tick, if this node was leader then.
  std::optional<raft::Index> pd_commit_;
};

}  // namespace patina::cluster
