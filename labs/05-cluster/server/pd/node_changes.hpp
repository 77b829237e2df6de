// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeChanges: changes the members of the Raft groups to match the cluster's list of nodes
// (roster.hpp). Each leader changes its own group, one step a second, by joint consensus (3f).
//
//   - A node that has joined becomes a learner, and a voter once it has caught up. It joins the
//     placement driver's group, and every region unless a planner (5h) places the replicas. With
//     zones, the scheduler decides whether it votes in the placement driver's group.
//   - A node that is leaving is removed from each group. If that would leave too few voters, a
//     replacement node (the "heir") first gets a replica and a vote.
//   - The placement driver's leader records a leaving node as removed once no group includes it.
//
// Interface: changes.tick(), once a second.
// Invariants: those of safe_change.hpp.
// Thread rule: the executor's thread.
#pragma once

#include <server/pd/roster.hpp>

#include <map>
#include <optional>

namespace patina::cluster {

class NodeChanges {
 public:
  NodeChanges(const StoreContext& context, const Roster& roster, MapServer& pd,
              const RaftTransport& transport)
      : context_(context), roster_(roster), pd_(pd), transport_(transport) {}

  void tick();

 private:
  std::optional<raft::Configuration> next_members(GroupId group, const raft::Status& status);
  std::optional<raft::Configuration> with_newcomer(GroupId group, const raft::Status& status,
                                                   bool needs_heir) const;
  bool are_regions_everywhere() const;
  std::size_t voters_min(GroupId group) const;
  Task<void> retire(NodeId node);
  Task<bool> has_left(Route route, NodeId node);

  const StoreContext& context_;
  const Roster& roster_;
  MapServer& pd_;
  const RaftTransport& transport_;
  // Each group's commit index at the last tick. A learner that has reached it may become a voter.
  std::map<GroupId, raft::Index> commits_;
  bool is_retiring_ = false;
};

}  // namespace patina::cluster
