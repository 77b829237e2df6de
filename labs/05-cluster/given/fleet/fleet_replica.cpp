// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/fleet/fleet_replica.hpp>

#include <patina/cluster/make_raft.hpp>
#include <patina/cluster/regions.hpp>

namespace patina::cluster {

FleetReplica::FleetReplica(const raft::Config& config, Region region, FleetRows rows,
                           const raft::Configuration& members, const raft::HardState& vote)
    : region_(std::move(region)), rows_(std::move(rows)) {
  raft::Restored restored;
  restored.hard_state = vote;
  if (!members.voters.empty())
    restored.snapshot = std::make_shared<const raft::Snapshot>(
        raft::Snapshot{raft::Index{1}, raft::Term{1}, members, state()});
  raft_ = make_raft(config, restored);
}

bool FleetReplica::is_bare() const { return raft_->glance().last.index == raft::Index{}; }

bool FleetReplica::put(const std::string& key, const std::string& value) {
  storage::Batch batch;
  batch.put(storage::Family::data, key, value);
  const raft::Bytes command = encode(Command{region_.epoch, WriteRows{std::move(batch)}});
  const raft::Proposed proposed = raft_->propose({&command, 1});
  if (proposed.is_taken()) waiting_[proposed.first] = proposed.term;
  return proposed.is_taken();
}

FleetReplica::Work FleetReplica::work() {
  Work done;
  while (raft_->has_ready()) {
    raft::Ready ready = raft_->ready();
    std::vector<raft::Entry> entries;
    for (raft::Index i = ready.committed.first; i <= ready.committed.last; ++i)
      entries.push_back(raft_->entry(i));
    raft_->persisted(ready.number);
    for (auto* const messages : {&ready.now, &ready.after_persist})
      std::move(messages->begin(), messages->end(), std::back_inserter(done.messages));
    if (ready.is_install) {
      install(*ready.snapshot);
      raft_->applied(ready.snapshot->index);
    }
    for (const raft::Entry& entry : entries) apply(entry, done);
    if (!entries.empty()) raft_->applied(entries.back().index);
  }
  return done;
}

raft::Bytes FleetReplica::state() const {
  storage::ByteWriter writer;
  cluster::put(writer, region_);
  for (const auto& [key, value] : rows_) {
    writer.text(key);
    writer.text(value);
  }
  return raft::Bytes(std::move(writer).take());
}

void FleetReplica::install(const raft::Snapshot& snapshot) {
  storage::ByteReader reader(snapshot.data.view());
  region_ = get_region(reader);
  rows_.clear();
  while (!reader.is_at_end()) {
    std::string key(reader.text());
    rows_[std::move(key)] = reader.text();
  }
}

void FleetReplica::apply(const raft::Entry& entry, Work& done) {
  const auto waiting = waiting_.extract(entry.index);
  if (entry.kind != raft::EntryKind::command) return;
  Effect effect = cluster::apply(region_, *decode_command(entry.data));
  for (const storage::Change& change : effect.batch.changes()) {
    rows_[change.key] = *change.value;
    if (waiting && waiting.mapped() == entry.term) done.acknowledged[change.key] = *change.value;
  }
  if (!effect.born) return;
  const auto cut = rows_.lower_bound(effect.born->keys.begin);
  done.births.emplace_back(std::move(*effect.born), FleetRows(cut, rows_.end()));
  rows_.erase(cut, rows_.end());
}

}  // namespace patina::cluster
