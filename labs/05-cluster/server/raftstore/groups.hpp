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
//   groups.compact(group, index)   the engine has entries up to `index`, durably: the log may drop
//                                  them
//   groups.remove(group)           the region has left this node. forget(group): its rows are gone
//                                  durably, so its log may go. begin() brings it back, if
//                                  may_begin()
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
#include <patina/raft/raft.hpp>
#include <server/wal/node_log.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace patina::cluster {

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
  Groups(NodeLog& log, LogUse use, raft::Config config, Offload& offload, GroupsPort& port)
      : log_(log),
        use_(std::move(use)),
        config_(std::move(config)),
        offload_(offload),
        port_(port) {}
  Groups(const Groups&) = delete;
  Groups& operator=(const Groups&) = delete;

  void add(GroupId group, const raft::Restored& restored) {
    if (restored.snapshot != nullptr) snapshots_[group] = restored.snapshot;
    PATINA_ASSERT(may_begin(group), "a group is added once: its vote must not be forgotten");
    left_.erase(group);
    raft::Config config = config_;
    config.seed += group.value();
    nodes_.emplace(group, std::make_unique<raft::Raft>(config, restored));
  }

  // As add(), for one of which the log knows nothing yet, or only a vote: it does when this has
  // come back.
  void begin(GroupId group, raft::SnapshotPtr base, const raft::HardState& vote = {}) {
    raft::Restored restored;
    const auto left = left_.find(group);
    restored.hard_state = left == left_.end() ? vote : left->second.vote;
    restored.snapshot = std::move(base);
    write({{group, restored}});
    add(group, restored);
    must_sync_ = true;  // the node takes its snapshot for durable, and soon is asked to vote
  }

  // What still binds a group that has left, if it comes back: its vote, in the same term, and its
  // last entry.
  struct Left {
    raft::HardState vote;
    raft::LastEntry last;
    bool is_forgotten = false;  // the log has nothing of the group but this vote
  };
  const std::map<GroupId, Left>& left() const { return left_; }

  // 5c may still wait for a sync of this node, so it stays alive until then.
  void remove(GroupId group) {
    auto found = nodes_.extract(group);
    const raft::Glance last = found.mapped()->glance();
    left_[group] = {{last.term, last.vote, {}}, last.last, false};
    snapshots_.erase(group);
    leaving_[group] = {last_turn_, std::move(found.mapped())};
  }
  // REQUIRES: the engine says durably that the region has left. Until then its log must stay: a
  // replica that had lost some of it could help to elect a leader that lacks committed entries.
  void forget(GroupId group) {
    const Left& left = left_.at(group);
    forget(group, left.vote, left.last);
  }
  void forget(GroupId group, const raft::HardState& vote, const raft::LastEntry& last) {
    left_[group] = {vote, last, true};
    write_vote(group, vote);
    must_sync_ = true;
  }
  bool may_begin(GroupId group) const {
    const auto left = left_.find(group);
    return nodes_.count(group) == 0 && leaving_.count(group) == 0 &&
           (left == left_.end() || left->second.is_forgotten);
  }
  // The same, if it begins with this state. An older one lacks entries that this node had
  // acknowledged: with its vote, a leader could be elected that lacks them too.
  bool may_begin(GroupId group, const raft::LastEntry& state) const {
    const auto left = left_.find(group);
    const raft::LastEntry had = left == left_.end() ? raft::LastEntry{} : left->second.last;
    return may_begin(group) && std::pair(state.term, state.index) >= std::pair(had.term, had.index);
  }

  raft::Node* find(GroupId group) const {
    const auto found = nodes_.find(group);
    return found == nodes_.end() ? nullptr : found->second.get();
  }
  const std::map<GroupId, std::unique_ptr<raft::Raft>>& all() const { return nodes_; }

  void tick() {
    for (const auto& [group, node] : nodes_) node->tick();
  }
  void step(GroupId group, const raft::Message& message) {
    if (raft::Node* const node = find(group)) node->step(message);
  }

  void turn() {
    while (!has_failed_ && take_turn()) {
    }
    begin_sync();
  }

  void compact(GroupId group, raft::Index index, const raft::Bytes& token) {
    if (raft::Node* const node = find(group)) node->compact(index, token);
  }

  // Files that no group needs go. Before, groups that keep the first one are written anew.
  void cut_log() {
    if (has_failed_ || log_.first_segment() == log_.segment()) return;
    for (const GroupId group : use_.pinned_by(log_.first_segment())) write_anew(group);
    pending_cut_ = use_.first_needed();
    must_sync_ = true;
    begin_sync();
  }

  bool has_failed() const { return has_failed_; }

 private:
  bool take_turn() {
    std::vector<GroupNode> ready;
    for (const auto& [group, node] : nodes_)
      if (node->has_ready()) ready.push_back({group, node.get()});
    if (ready.empty()) return false;
    Turn turn = turns_.take(ready);
    if (!write(turn.write)) return false;
    if (!turn.send.empty()) port_.send(std::move(turn.send));
    if (turn.must_sync) must_sync_ = true;
    last_turn_ = turn.number;
    for (Committed& committed : turn.apply) port_.apply(std::move(committed));
    return true;
  }

  bool write(const std::vector<LogRecord>& records) {
    if (has_failed_) return false;
    if (records.empty()) return true;
    if (const auto written = log_.write(records); !written.has_value())
      return fail(written.error());
    for (const LogRecord& record : records) {
      use_.note(record, log_.segment());
      if (const auto* const kept = std::get_if<KeptSnapshot>(&record.what))
        snapshots_[record.group] = kept->snapshot;
    }
    return true;
  }

  // One at a time: what comes meanwhile shares the next.
  void begin_sync() {
    if (has_failed_ || is_syncing_ || !must_sync_) return;
    is_syncing_ = true;
    must_sync_ = false;
    const auto sync = std::make_shared<LogSync>(log_.begin_sync());
    const std::weak_ptr<bool> alive = alive_;
    offload_.start([sync] { sync->run(); },
                   [this, alive, sync, turn = last_turn_, cut = std::exchange(pending_cut_, 0)] {
                     if (!alive.expired()) end_sync(*sync, turn, cut);
                   });
  }

  void end_sync(const LogSync& sync, std::uint64_t turn_number, std::uint64_t cut) {
    is_syncing_ = false;
    if (has_failed_) return;
    if (const auto done = log_.end_sync(sync); !done.has_value()) return void(fail(done.error()));
    std::vector<Outgoing> released = turns_.synced(turn_number);
    std::erase_if(released, [this](const Outgoing& each) { return find(each.group) == nullptr; });
    std::erase_if(leaving_, [&](const auto& each) { return each.second.turn <= turn_number; });
    if (!released.empty()) port_.send(std::move(released));
    if (cut != 0)
      if (const auto done = log_.remove_before(cut); !done.has_value())
        return void(fail(done.error()));
    turn();
  }

  void write_vote(GroupId group, const raft::HardState& vote) {
    raft::Restored only;
    only.hard_state = vote;
    write({{group, std::move(only)}});
  }

  // A group with much behind its snapshot is busy: it will be compacted, and needs no help.
  void write_anew(GroupId group) {
    const auto left = left_.find(group);
    if (left != left_.end() && left->second.is_forgotten)
      return write_vote(group, left->second.vote);
    const auto found = nodes_.find(group);
    if (found == nodes_.end()) return;  // its log is needed as it is
    const raft::Raft& node = *found->second;
    const raft::Status status = node.status();
    const auto snapshot = snapshots_.find(group);
    const raft::Index base = snapshot == snapshots_.end() ? raft::Index{} : snapshot->second->index;
    if (base != status.snapshot_index || status.last.index - base > entries_anew_max) return;
    raft::Restored whole;
    whole.hard_state = {status.term, status.vote, status.commit};
    if (snapshot != snapshots_.end()) whole.snapshot = snapshot->second;
    for (raft::Index i = base + 1; i <= status.last.index; ++i)
      whole.entries.push_back(node.entry(i));
    write({{group, std::move(whole)}});
  }

  bool fail(const StorageError& error) {
    has_failed_ = true;
    port_.failed(error);
    return false;
  }

  static constexpr std::uint64_t entries_anew_max = 1024;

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
    std::unique_ptr<raft::Raft> node;
  };
  std::map<GroupId, Leaving> leaving_;
  Turns turns_;
  std::uint64_t last_turn_ = 0;
  std::uint64_t pending_cut_ = 0;  // segments before it may go once the next sync is done; 0: none
  bool must_sync_ = false;
  bool is_syncing_ = false;
  bool has_failed_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
