// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5c, third part: which part of the node's log may be removed.
//
// A segment holds records of many groups. It may be removed when no group needs any of its records.
// So the log does not grow for ever, and a restart has little to read.
//
// Interface:
//   use.note(record, segment)     the record was written to this segment, or read from it
//   use.first_needed()            all segments before this one may be removed
//   use.pinned_by(segment)        the groups that still need something in it, or in one before it;
//                                 each group once, in ascending order
// Segments are numbered from 1, and are noted in this order.
//
// What a group needs:
//   - its newest hard state: term and vote. It replaces older ones;
//   - its newest snapshot;
//   - each entry after that snapshot. A snapshot without keeps_log frees all earlier entries. An
//     entry that was only overwritten by another entry may still count as needed.
// A raft::Restored replaces all earlier records of its group. It counts as a hard state, and as the
// snapshot and the entries that it holds.
// An idle group would keep an old segment for ever. So its host writes the group's whole state
// again, as one raft::Restored at the end of the log. pinned_by names these groups.
// Invariants: first_needed() never falls.
// Cost: note() never visits all groups, and a query visits each once. Records that a snapshot or a
// newer state has replaced do not pile up.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/log_record.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

namespace patina::cluster {

class LogUse {
 public:
  void note(const LogRecord& record, std::uint64_t segment) {
    // BEGIN SOLUTION(5c)
    // STUB: static_cast<void>(record);
    // STUB: static_cast<void>(segment);
    // STUB: not_implemented("5c", "remember what the group needs in which segment");
    newest_ = std::max(newest_, segment);
    Group& group = groups_[record.group];
    if (std::holds_alternative<raft::HardState>(record.what)) group.hard_state = segment;
    if (const auto* entry = std::get_if<raft::Entry>(&record.what)) {
      raft::Index& last = group.last_entry[segment];
      last = std::max(last, entry->index);
    }
    if (const auto* kept = std::get_if<KeptSnapshot>(&record.what)) {
      group.snapshot = segment;
      std::erase_if(group.last_entry, [&](const auto& each) {
        return !kept->keeps_log || each.second <= kept->snapshot->index;
      });
    }
    if (const auto* whole = std::get_if<raft::Restored>(&record.what)) {
      group = {segment, whole->snapshot == nullptr ? 0 : segment, {}};
      if (!whole->entries.empty()) group.last_entry[segment] = whole->entries.back().index;
    }
    // END SOLUTION
  }

  std::uint64_t first_needed() const {
    // BEGIN SOLUTION(5c)
    // STUB: not_implemented("5c", "find the oldest segment in which a group needs something");
    std::uint64_t first = newest_;
    for (const auto& [id, group] : groups_) first = std::min(first, first_of(group));
    return first;
    // END SOLUTION
  }

  std::vector<GroupId> pinned_by(std::uint64_t segment) const {
    // BEGIN SOLUTION(5c)
    // STUB: static_cast<void>(segment);
    // STUB: not_implemented("5c", "list the groups that need this segment, or one before it");
    std::vector<GroupId> pinning;
    for (const auto& [id, group] : groups_)
      if (first_of(group) <= segment) pinning.push_back(id);
    return pinning;
    // END SOLUTION
  }

 private:
  // BEGIN SOLUTION(5c)
  // STUB:
  // Segments; 0: there is none of its kind.
  struct Group {
    std::uint64_t hard_state = 0;
    std::uint64_t snapshot = 0;
    std::map<std::uint64_t, raft::Index> last_entry;  // in each segment with entries that count
  };

  std::uint64_t first_of(const Group& group) const {
    std::uint64_t first = newest_;
    if (group.hard_state != 0) first = std::min(first, group.hard_state);
    if (group.snapshot != 0) first = std::min(first, group.snapshot);
    if (!group.last_entry.empty()) first = std::min(first, group.last_entry.begin()->first);
    return first;
  }

  std::map<GroupId, Group> groups_;
  std::uint64_t newest_ = 1;
  // END SOLUTION
};

}  // namespace patina::cluster
