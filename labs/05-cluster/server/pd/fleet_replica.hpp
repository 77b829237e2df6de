// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FleetReplica: a replica of a region in a Fleet (fleet.hpp): a Raft node, and rows in memory.
//
// Interface:
//   FleetReplica replica(config, region, rows, members, vote)
//                                 without members it is bare: it waits for the leader's snapshot
//   replica.put(key, value)       begins a write; false: refused
//   replica.work()                does what Raft has ready, and returns what others have to know
//   replica.raft(), region(), rows(), is_bare()
//
// The log is never cut, so each snapshot is the state with which the region was born.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/regions.hpp>
#include <patina/raft/raft.hpp>

#include <iterator>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

using FleetRows = std::map<std::string, std::string>;

class FleetReplica {
 public:
  struct Work {
    std::vector<raft::Message> messages;
    FleetRows acknowledged;                            // writes that began here, and are committed
    std::vector<std::pair<Region, FleetRows>> births;  // by a split
  };

  FleetReplica(const raft::Config& config, Region region, FleetRows rows,
               const raft::Configuration& members, const raft::HardState& vote)
      : region_(std::move(region)), rows_(std::move(rows)) {
    raft::Restored restored;
    restored.hard_state = vote;
    if (!members.voters.empty())
      restored.snapshot = std::make_shared<const raft::Snapshot>(
          raft::Snapshot{raft::Index{1}, raft::Term{1}, members, state()});
    raft_ = std::make_unique<raft::Raft>(config, restored);
  }

  const Region& region() const { return region_; }
  const FleetRows& rows() const { return rows_; }
  raft::Raft& raft() const { return *raft_; }
  bool is_bare() const { return raft_->glance().last.index == raft::Index{}; }

  bool put(const std::string& key, const std::string& value) {
    storage::Batch batch;
    batch.put(storage::Family::data, key, value);
    const raft::Bytes command = encode(Command{region_.epoch, WriteRows{std::move(batch)}});
    const raft::Proposed proposed = raft_->propose({&command, 1});
    if (proposed.is_taken()) waiting_[proposed.first] = proposed.term;
    return proposed.is_taken();
  }

  Work work() {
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

 private:
  raft::Bytes state() const {
    storage::ByteWriter writer;
    cluster::put(writer, region_);
    for (const auto& [key, value] : rows_) {
      writer.text(key);
      writer.text(value);
    }
    return raft::Bytes(std::move(writer).take());
  }

  void install(const raft::Snapshot& snapshot) {
    storage::ByteReader reader(snapshot.data.view());
    region_ = get_region(reader);
    rows_.clear();
    while (!reader.is_at_end()) {
      std::string key(reader.text());
      rows_[std::move(key)] = reader.text();
    }
  }

  void apply(const raft::Entry& entry, Work& done) {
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

  Region region_;
  FleetRows rows_;
  std::unique_ptr<raft::Raft> raft_;
  std::map<raft::Index, raft::Term> waiting_;  // writes that began here
};

}  // namespace patina::cluster
