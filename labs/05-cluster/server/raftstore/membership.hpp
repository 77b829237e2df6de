// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Membership: finds the replicas that their Raft groups have removed, and destroys them.
//
// Interface:
//   membership.on_leader_message(group)   call it when a leader has sent entries or a snapshot page
//   membership.check_leaderless()         call it once a second
//   co_await membership.members(group)    the leader's answer to AskMembers
//   membership.begin_query(group)         returns true iff no other query about this region's
//                                         members is running; end_query(group) follows
//
// Raft does not tell a node that it was removed. A replica that hears from no leader for some
// seconds therefore finds the leader through the placement driver, and asks it for the members. If
// the replica is not among them, it leaves:
//   1. it stops taking part in its group at once;
//   2. one SQLite transaction deletes its rows and writes a tombstone, which holds its vote and its
//      last entry;
//   3. the log may then drop the replica's entries, but not its vote.
// After a crash before step 2, the replica is back as it was, and asks again.
//
// Invariants:
//   - the list of members comes from a node that confirmed its leadership after it was asked. If a
//     leader has contacted the replica since then, the group may have added it again, so it stays;
//   - a node never votes twice in a term, even if the region returns in that term;
//   - a replica that returns has lost the entries that it had acknowledged, and an old snapshot may
//     still be in flight. So the node accepts only a snapshot that is at least as new as the
//     tombstone's last entry. Otherwise it could vote for a candidate that lacks those entries.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/snapshot_receiver.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace patina::cluster {

class Membership {
 public:
  using OnRemoved = std::function<void(GroupId)>;  // tells other parts to drop the region's state

  Membership(const StoreContext& context, ReplicaSet& replicas, const SnapshotReceiver& snapshots,
             OnRemoved on_removed)
      : context_(context),
        replicas_(replicas),
        snapshots_(snapshots),
        on_removed_(std::move(on_removed)) {}

  void on_leader_message(GroupId group) { ++leader_messages_[group]; }
  void check_leaderless();
  Task<Reply> members(GroupId group);

  bool begin_query(GroupId group) { return querying_.insert(group).second; }
  void end_query(GroupId group) { querying_.erase(group); }

 private:
  bool has_pending_change(const Replica& replica) const;
  Task<void> leave_if_removed(GroupId group);
  Task<std::optional<raft::Configuration>> fetch_members(GroupId group);
  void leave(GroupId group);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  const SnapshotReceiver& snapshots_;
  OnRemoved on_removed_;
  std::map<GroupId, std::uint64_t> leader_messages_;
  std::map<GroupId, int> leaderless_s_;
  std::set<GroupId> querying_;
};

}  // namespace patina::cluster
