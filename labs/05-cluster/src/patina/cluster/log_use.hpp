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
    static_cast<void>(record);
    static_cast<void>(segment);
    not_implemented("5c", "remember what the group needs in which segment");
  }

  std::uint64_t first_needed() const {
    not_implemented("5c", "find the oldest segment in which a group needs something");
  }

  std::vector<GroupId> pinned_by(std::uint64_t segment) const {
    static_cast<void>(segment);
    not_implemented("5c", "list the groups that need this segment, or one before it");
  }

 private:
};

}  // namespace patina::cluster
