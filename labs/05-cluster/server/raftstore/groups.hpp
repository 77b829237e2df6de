// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Groups: all Raft groups of a node, on one log. The loop around task 5c.
//
// Interface:
//   Groups groups(log, use, config, offload, port)
//   groups.add(group, restored)    a group that was here before, or that begins with a snapshot
//   groups.find(group)             its Raft node, to give it inputs; null: there is none here
//   groups.tick(), step(group, message)
//   groups.turn()                  does all that is ready. Call it after inputs: however many there
//                                  were, it costs one write and one sync
//   groups.read_index(group)       the context of a read index that the next turn asks for. All
//                                  reads until then share it, and one round of messages
//   groups.take_changed()          the groups that had a Ready or a tick since the last call
//   groups.compact(group, index)   the engine has entries up to `index`, durably: the log may drop
//                                  them
//   groups.remove(group)           the region has left this node. forget(group): its rows are gone
//                                  durably, so its log may go. begin() brings it back, if
//                                  may_begin()
//   groups.pause(group), resume    meanwhile it gets no input, and its work waits
//   GroupsPort                     sends, applies, and learns of a disk that failed
//
// If only an idle group's few records keep an old segment, they are written again to the new one.
// Invariants: a message that speaks of the disk is sent after the sync; entries are applied once,
// in order; after a disk error nothing is sent any more; a group that has left and comes back gives
// no second vote in a term, and lacks nothing that it had acknowledged.
// Thread rule: the executor's thread; only the sync runs elsewhere, in the Offload.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/cluster/log_use.hpp>
#include <patina/cluster/turn.hpp>
#include <patina/raft/raft_node.hpp>
#include <server/raftstore/sync_progress.hpp>
#include <server/wal/node_log.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace patina::cluster {

// The last entry that is applied after this; Index{0} if it has only reads.
raft::Index last_index(const Committed& committed);

class GroupsPort {
 public:
  virtual void send(std::vector<Outgoing> messages) = 0;
  // Applies, and tells the group's node by applied(index).
  virtual void apply(Committed committed) = 0;
  virtual void failed(const StorageError& error) = 0;

 protected:
  ~GroupsPort() = default;
};

class Groups {
 public:
  Groups(NodeLog& log, LogUse use, raft::Config config, Offload& offload, GroupsPort& port);
  Groups(const Groups&) = delete;
  Groups& operator=(const Groups&) = delete;

  void add(GroupId group, const raft::Restored& restored);

  // As add(), for one of which the log knows nothing yet, or only a vote: it does when this has
  // come back.
  void begin(GroupId group, raft::SnapshotPtr base, const raft::HardState& vote = {});

  // What still binds a group that has left, if it comes back: its vote, in the same term, and its
  // last entry.
  struct Left {
    raft::HardState vote;
    raft::LastEntry last;
    bool is_forgotten = false;  // the log has nothing of the group but this vote
  };
  const std::map<GroupId, Left>& left() const { return left_; }

  // 5c may still wait for a sync of this node, so it stays alive until then.
  void remove(GroupId group);
  // REQUIRES: the engine says durably that the region has left. Until then its log must stay: a
  // replica that had lost some of it could help to elect a leader that lacks committed entries.
  void forget(GroupId group);
  void forget(GroupId group, const raft::HardState& vote, const raft::LastEntry& last);
  bool may_begin(GroupId group) const;
  // The same, if it begins with this state. An older one lacks entries that this node had
  // acknowledged: with its vote, a leader could be elected that lacks them too.
  bool may_begin(GroupId group, const raft::LastEntry& state) const;

  raft::Node* find(GroupId group) const;
  const std::map<GroupId, std::unique_ptr<raft::Raft>>& all() const { return nodes_; }

  // For a node that joins, once it knows them: the voters with which the cluster began.
  void set_first_voters(std::vector<raft::NodeId> voters) {
    config_.configuration.voters = std::move(voters);
  }
  const raft::Configuration& first_members() const { return config_.configuration; }
  void pause(GroupId group) { paused_.insert(group); }
  bool is_paused(GroupId group) const { return paused_.contains(group); }
  void resume(GroupId group) { paused_.erase(group); }

  void tick();
  void step(GroupId group, const raft::Message& message);
  void turn();
  std::uint64_t read_index(GroupId group);
  std::set<GroupId> take_changed() { return std::exchange(changed_, {}); }
  void compact(GroupId group, raft::Index index, const raft::Bytes& token);

  // Files that no group needs go. Before, groups that keep the first one are written anew.
  void cut_log();

  bool has_failed() const { return has_failed_; }

  const SyncProgress& syncs() const { return syncs_; }
  // How long a sync takes, while that keeps the groups from electing leaders; otherwise 0.
  raft::Ticks slow_sync_ticks() const;

 private:
  bool is_too_slow_to_elect(raft::Ticks sync_ticks) const;
  bool take_turn();
  bool write(const std::vector<LogRecord>& records);

  // One at a time: what comes meanwhile shares the next.
  void begin_sync();

  void end_sync(const LogSync& sync, std::uint64_t turn_number, std::uint64_t cut);
  void write_vote(GroupId group, const raft::HardState& vote);

  // A group with much after its snapshot is busy: it will be compacted, and needs no help.
  void write_anew(GroupId group);

  bool fail(const StorageError& error);

  static constexpr std::uint64_t entries_anew_max = 1024;
  static constexpr std::uint64_t bytes_anew_max = 512 << 10;

  NodeLog& log_;
  LogUse use_;
  raft::Config config_;
  Offload& offload_;
  GroupsPort& port_;
  std::map<GroupId, std::unique_ptr<raft::Raft>> nodes_;
  std::map<GroupId, raft::SnapshotPtr> snapshots_;  // the newest that the log has of each
  std::map<GroupId, Left> left_;
  struct Leaving {
    std::uint64_t turn = 0;  // its last one
    std::unique_ptr<raft::Node> node;
  };
  std::map<GroupId, Leaving> leaving_;
  std::set<GroupId> paused_;
  std::set<GroupId> changed_;
  std::map<GroupId, std::uint64_t> reads_due_;  // contexts that their nodes have not heard of yet
  std::uint64_t last_read_ = 0;
  Turns turns_;
  SyncProgress syncs_;
  std::uint64_t last_turn_ = 0;
  std::uint64_t pending_cut_ = 0;  // segments before it may go once the next sync is done; 0: none
  bool must_sync_ = false;
  bool is_syncing_ = false;
  bool has_failed_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
