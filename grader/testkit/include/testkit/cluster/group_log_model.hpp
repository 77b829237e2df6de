// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: a model of the contracts in recovery.hpp and log_use.hpp, for one Raft group. Call take() for
// each log record of the group, with the segment that holds it. Test 5c.36 chooses the records.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/scripted_node.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace testkit::cluster {

inline constexpr std::uint64_t no_segment = UINT64_MAX;

// The state that the log holds for one group, and the segments that hold each part of it.
struct GroupModel {
  Restored state;
  Index base;  // the index of the snapshot
  // The index of the first entry after the latest gap in the log's indexes. Recovery is allowed to
  // discard the entries before that gap.
  Index after_gap;
  std::uint64_t state_segment = no_segment;
  std::uint64_t snapshot_segment = no_segment;
  std::map<Index, std::uint64_t> segments;  // where each index was written last
  // The index and segment of each written entry, including entries that were overwritten later.
  std::vector<std::pair<Index, std::uint64_t>> written;

  Index last() const { return state.entries.empty() ? base : state.entries.back().index; }
  bool has_gap() const { return last() - base != state.entries.size(); }
  bool had_gap() const { return after_gap > base + 1; }

  // A hard state replaces the one before.
  void take(const HardState& hard_state, std::uint64_t segment) {
    state.hard_state = hard_state;
    state_segment = segment;
  }

  // An entry replaces the one at its index, and removes all later ones.
  void take(const Entry& added, std::uint64_t segment) {
    if (added.index > last() + 1 || added.index < after_gap) after_gap = added.index;
    while (last() >= added.index) state.entries.pop_back();
    state.entries.push_back(added);
    segments[added.index] = segment;
    written.emplace_back(added.index, segment);
  }

  // A snapshot replaces the entries up to its index. Later entries are removed too, unless
  // `keeps_log` is true.
  void take(const KeptSnapshot& kept, std::uint64_t segment) {
    state.snapshot = kept.snapshot;
    base = kept.snapshot->index;
    snapshot_segment = segment;
    const auto goes = [&](Index index) { return index <= base || !kept.keeps_log; };
    std::erase_if(state.entries, [&](const Entry& each) { return goes(each.index); });
    std::erase_if(written, [&](const auto& each) { return goes(each.first); });
    if (!kept.keeps_log) after_gap = {};
  }

  // A Restored holds the group's whole state, so it replaces all earlier records.
  void take(const Restored& whole, std::uint64_t segment) {
    *this = GroupModel();
    take(whole.hard_state, segment);
    if (whole.snapshot) take(KeptSnapshot{whole.snapshot}, segment);
    for (const Entry& each : whole.entries) take(each, segment);
  }

  // Returns the oldest segment that the group still needs. The group needs its newest hard state,
  // its newest snapshot, and the entries after that snapshot.
  std::uint64_t must_keep() const {
    const std::uint64_t first = std::min(state_segment, snapshot_segment);
    if (state.entries.empty()) return first;
    return std::min(first, segments.at(state.entries.front().index));
  }

  // Returns the oldest segment that a solution may keep. This can be older than must_keep(),
  // because a solution may treat an overwritten entry as still needed.
  std::uint64_t may_keep() const {
    if (written.empty()) return must_keep();
    return std::min(must_keep(), written.front().second);
  }
};

}  // namespace testkit::cluster
