// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/groups.hpp>

#include <patina/cluster/make_raft.hpp>

namespace patina::cluster {

raft::Index last_index(const Committed& committed) {
  if (!committed.entries.empty()) return committed.entries.back().index;
  return committed.install != nullptr ? committed.install->index : raft::Index{};
}

Groups::Groups(NodeLog& log, LogUse use, raft::Config config, Offload& offload, GroupsPort& port)
    : log_(log), use_(std::move(use)), config_(std::move(config)), offload_(offload), port_(port) {}

void Groups::add(GroupId group, const raft::Restored& restored) {
  if (restored.snapshot != nullptr) snapshots_[group] = restored.snapshot;
  PATINA_ASSERT(may_begin(group), "a group is added once: its vote must not be forgotten");
  left_.erase(group);
  raft::Config config = config_;
  config.seed += group.value();
  nodes_[group].reset(static_cast<raft::Raft*>(make_raft(config, restored).release()));
}

void Groups::begin(GroupId group, raft::SnapshotPtr base, const raft::HardState& vote) {
  raft::Restored restored;
  const auto left = left_.find(group);
  restored.hard_state = left == left_.end() ? vote : left->second.vote;
  restored.snapshot = std::move(base);
  write({{group, restored}});
  add(group, restored);
  // Sync the log, because Raft assumes that the snapshot is durable, and the node may soon vote.
  must_sync_ = true;
}

void Groups::remove(GroupId group) {
  auto found = nodes_.extract(group);
  const raft::Glance last = found.mapped()->glance();
  left_[group] = {{last.term, last.vote, {}}, last.last, false};
  snapshots_.erase(group);
  leaving_[group] = {last_turn_, std::move(found.mapped())};
}

void Groups::forget(GroupId group) {
  const Left& left = left_.at(group);
  forget(group, left.vote, left.last);
}

void Groups::forget(GroupId group, const raft::HardState& vote, const raft::LastEntry& last) {
  left_[group] = {vote, last, true};
  write_vote(group, vote);
  must_sync_ = true;
}

bool Groups::may_begin(GroupId group) const {
  const auto left = left_.find(group);
  return nodes_.count(group) == 0 && leaving_.count(group) == 0 &&
         (left == left_.end() || left->second.is_forgotten);
}

bool Groups::may_begin(GroupId group, const raft::LastEntry& state) const {
  const auto left = left_.find(group);
  const raft::LastEntry had = left == left_.end() ? raft::LastEntry{} : left->second.last;
  return may_begin(group) && std::pair(state.term, state.index) >= std::pair(had.term, had.index);
}

raft::Node* Groups::find(GroupId group) const {
  const auto found = nodes_.find(group);
  return found == nodes_.end() ? nullptr : found->second.get();
}

void Groups::tick() {
  syncs_.tick();
  const bool is_disk_slow = is_too_slow_to_elect(syncs_.recent_ticks());
  for (const auto& [group, node] : nodes_) {
    if (!paused_.contains(group)) node->tick();
    if (is_disk_slow && node->glance().leader == raft::no_node) syncs_.on_election_stalled();
    changed_.insert(changed_.end(), group);
  }
}

raft::Ticks Groups::slow_sync_ticks() const {
  return is_too_slow_to_elect(syncs_.stalling_ticks()) ? syncs_.stalling_ticks() : 0;
}

// An election takes two syncs in a row: the candidate's, and then a voter's.
bool Groups::is_too_slow_to_elect(raft::Ticks sync_ticks) const {
  return 2 * sync_ticks > config_.election_ticks_min;
}

void Groups::step(GroupId group, const raft::Message& message) {
  if (paused_.contains(group)) return;
  if (raft::Node* const node = find(group)) node->step(message);
}

void Groups::turn() {
  while (!has_failed_ && take_turn()) {
  }
  begin_sync();
}

std::uint64_t Groups::read_index(GroupId group) {
  return reads_due_.try_emplace(group, ++last_read_).first->second;
}

void Groups::compact(GroupId group, raft::Index index, const raft::Bytes& token) {
  if (raft::Node* const node = find(group)) node->compact(index, token);
}

void Groups::cut_log() {
  if (has_failed_ || log_.first_segment() == log_.segment()) return;
  for (const GroupId group : use_.pinned_by(log_.first_segment())) write_anew(group);
  pending_cut_ = use_.first_needed();
  must_sync_ = true;
  begin_sync();
}

bool Groups::take_turn() {
  for (const auto& [group, context] : std::exchange(reads_due_, {}))
    if (raft::Node* const node = find(group)) node->read_index(context);
  std::vector<GroupNode> ready;
  for (const auto& [group, node] : nodes_)
    if (node->has_ready() && !paused_.contains(group)) ready.push_back({group, node.get()});
  if (ready.empty()) return false;
  for (const GroupNode& each : ready) changed_.insert(each.group);
  Turn turn = turns_.take(ready);
  if (!write(turn.write)) return false;
  if (!turn.send.empty()) port_.send(std::move(turn.send));
  if (turn.must_sync) must_sync_ = true;
  last_turn_ = turn.number;
  for (Committed& committed : turn.apply) port_.apply(std::move(committed));
  return true;
}

bool Groups::write(const std::vector<LogRecord>& records) {
  if (has_failed_) return false;
  if (records.empty()) return true;
  if (const auto written = log_.write(records); !written.has_value()) return fail(written.error());
  for (const LogRecord& record : records) {
    use_.note(record, log_.segment());
    if (const auto* const entry = std::get_if<raft::Entry>(&record.what))
      syncs_.on_written(record.group, entry->index);
    if (const auto* const kept = std::get_if<KeptSnapshot>(&record.what))
      snapshots_[record.group] = kept->snapshot;
  }
  return true;
}

void Groups::begin_sync() {
  if (has_failed_ || is_syncing_ || !must_sync_) return;
  is_syncing_ = true;
  must_sync_ = false;
  syncs_.on_sync_begun();
  const auto sync = std::make_shared<LogSync>(log_.begin_sync());
  const std::weak_ptr<bool> alive = alive_;
  offload_.start([sync] { sync->run(); },
                 [this, alive, sync, turn = last_turn_, cut = std::exchange(pending_cut_, 0)] {
                   if (!alive.expired()) end_sync(*sync, turn, cut);
                 });
}

void Groups::end_sync(const LogSync& sync, std::uint64_t turn_number, std::uint64_t cut) {
  is_syncing_ = false;
  syncs_.on_sync_ended();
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

void Groups::write_vote(GroupId group, const raft::HardState& vote) {
  raft::Restored only;
  only.hard_state = vote;
  write({{group, std::move(only)}});
}

void Groups::write_anew(GroupId group) {
  const auto left = left_.find(group);
  if (left != left_.end() && left->second.is_forgotten) return write_vote(group, left->second.vote);
  const auto found = nodes_.find(group);
  if (found == nodes_.end()) return;  // the group does not run here, so its old records must stay
  const raft::Node& node = *found->second;
  const raft::Status status = node.status();
  const auto snapshot = snapshots_.find(group);
  const raft::Index base = snapshot == snapshots_.end() ? raft::Index{} : snapshot->second->index;
  if (base != status.snapshot_index || status.last.index - base > entries_anew_max) return;
  raft::Restored whole;
  whole.hard_state = {status.term, status.vote, status.commit};
  if (snapshot != snapshots_.end()) whole.snapshot = snapshot->second;
  std::uint64_t bytes = 0;
  for (raft::Index i = base + 1; i <= status.last.index; ++i) {
    bytes += whole.entries.emplace_back(node.entry(i)).data.size();
    if (bytes > bytes_anew_max) return;
  }
  write({{group, std::move(whole)}});
}

bool Groups::fail(const StorageError& error) {
  has_failed_ = true;
  port_.failed(error);
  return false;
}

}  // namespace patina::cluster
