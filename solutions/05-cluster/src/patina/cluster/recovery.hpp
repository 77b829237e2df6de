// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5c, second part: restores the state of each group from the node's log.
//
// After a crash a node reads its log, from the first remaining segment on, and passes each record
// to a Recovery. Then each group goes on from its old state.
//
// Interface:
//   recovery.take(record)          call it for each record, in the order of the log
//   recovery.finish()              each group's initial state for raft::Raft; nothing if a group
//                                  lacks entries: the log is damaged
//
// Contract:
//   - a hard state replaces the one before;
//   - an entry replaces the one at its index, and removes all later ones, because a new leader has
//     replaced them;
//   - a snapshot replaces the entries up to its index. Later entries stay only if it has keeps_log;
//   - a raft::Restored is the whole state of the group, and replaces all earlier records;
//   - a group's first entries may be missing, because their segments were removed. This is right if
//     a later snapshot in the log replaces them; otherwise the log is damaged. In the end a group's
//     entries follow its snapshot, or begin at index 1, and there is no gap between them. An
//     entry that leaves a gap may remove all earlier entries at once;
//   - groups do not affect each other.
// REQUIRES: after a snapshot, its group has no entry up to its index, and no earlier snapshot,
// except in a raft::Restored.
// Cost: amortised O(log n) for an entry or a hard state; a snapshot and finish() may look at each
// entry once. Replaced records do not pile up.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/log_record.hpp>

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace patina::cluster {

class Recovery {
 public:
  using Groups = std::map<GroupId, raft::Restored>;

  void take(const LogRecord& record) {
    // BEGIN SOLUTION(5c)
    // STUB: static_cast<void>(record);
    // STUB: not_implemented("5c", "do to the record's group what the record says");
    raft::Restored& group = groups_[record.group];
    if (const auto* state = std::get_if<raft::HardState>(&record.what)) group.hard_state = *state;
    if (const auto* entry = std::get_if<raft::Entry>(&record.what)) take(group.entries, *entry);
    if (const auto* kept = std::get_if<KeptSnapshot>(&record.what)) take(group, *kept);
    if (const auto* whole = std::get_if<raft::Restored>(&record.what)) group = *whole;
    // END SOLUTION
  }

  std::optional<Groups> finish() && {
    // BEGIN SOLUTION(5c)
    // STUB: not_implemented("5c", "check that no group lacks entries");
    for (const auto& [id, group] : groups_) {
      const raft::Index base = group.snapshot == nullptr ? raft::Index{} : group.snapshot->index;
      if (!group.entries.empty() && group.entries.front().index != base + 1) return std::nullopt;
    }
    return std::move(groups_);
    // END SOLUTION
  }

 private:
  // BEGIN SOLUTION(5c)
  // STUB:
  // Entries stand side by side. One that leaves a gap begins anew: what is before it was removed.
  static void take(std::vector<raft::Entry>& entries, const raft::Entry& entry) {
    if (entries.empty() || entry.index < entries.front().index ||
        entry.index > entries.back().index + 1)
      entries.clear();
    else
      entries.resize(entry.index - entries.front().index);
    entries.push_back(entry);
  }

  static void take(raft::Restored& group, const KeptSnapshot& kept) {
    group.snapshot = kept.snapshot;
    const auto is_old = [&kept](const raft::Entry& entry) {
      return !kept.keeps_log || entry.index <= kept.snapshot->index;
    };
    std::erase_if(group.entries, is_old);
  }

  Groups groups_;
  // END SOLUTION
};

}  // namespace patina::cluster
