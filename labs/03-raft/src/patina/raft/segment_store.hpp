// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3c: SegmentStore, a LogStore over files: a log of records in segments, and a snapshot.
//
// Interface: that of LogStore (patina/raft/log_store.hpp), and
//   SegmentStore(files, segment_bytes)   begins a new segment when the last one is larger than this
//
// Files:
//   0000000001.log, 0000000002.log, ...  records in the order of writing. An entry
//                 replaces the entry at its index, and removes all later ones. A segment
//                 begins with the hard state, so that it is complete when earlier ones are removed
//   snapshot      one record: the number of the first segment that still counts, and the snapshot
//
// Contract, beyond that of LogStore:
//   - the result of load() is durable when load() returns, because a node acts on it. Data after
//     the last `synced` record may be only in the kernel's cache, and after a failed sync, a new
//     sync does not write it. So load() writes this data again;
//   - a damaged record ends the log if it may come from a crash during an unsynced write: the store
//     cuts it off, durably, before it writes in its place. If the record was synced, the damage is
//     an error that names file and offset. There are two proofs that it was synced: a later
//     segment, or a later `synced` record in the same segment. sync() writes this record after the
//     sync, and does not wait for it. So sync() costs one sync of the disk, and none if nothing was
//     written;
//   - snapshot and segments change in one step, the rename: until it is durable, the old state
//     counts. Then the segments that the snapshot has replaced are removed, so that the store does
//     not grow. A missing file that still counts is an error;
//   - after an error the store only returns this error. It never repeats a failed sync: the second
//     one might succeed although the data is lost. (If load() fails, nobody calls the store again.)
// Invariants: all segments except the last are synced. File names are durable before the store
// relies on them.
// Cost: append and load take time in proportion to their data. Removed segments take up no memory.
// Thread rule: one thread.
// Source: etcd's wal and LogCabin's SegmentedLog. What disks do: Pillai et al., OSDI 2014; Rebello
// et al., "Can applications recover from fsync failures?", ATC 2020; Alagappan et al.,
// "Protocol-aware recovery for consensus-based storage", FAST 2018.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/encoding.hpp>
#include <patina/raft/log_store.hpp>
#include <patina/raft/record.hpp>
#include <patina/raft/replayed.hpp>
#include <patina/raft/store_files.hpp>
#include <patina/try.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace patina::raft {

class SegmentStore final : public LogStore {
 public:
  explicit SegmentStore(storage::Directory& files, std::uint64_t segment_bytes = 1 << 20)
      : files_(files), segment_bytes_(segment_bytes) {}

  Result<Restored, StorageError> load() override {
    not_implemented("3c", "read the snapshot, and what the segments hold");
  }

  Result<void, StorageError> set_hard_state(const HardState& state) override {
    not_implemented("3c", "write a record of the hard state");
  }

  Result<void, StorageError> append(std::span<const Entry> entries) override {
    not_implemented("3c", "write a record for each entry, in the next segment if need be");
  }

  Result<void, StorageError> set_snapshot(const SnapshotPtr& snapshot, bool keeps_log) override {
    not_implemented("3c", "replace the snapshot in one step; what it stands for goes");
  }

  Result<void, StorageError> sync() override {
    not_implemented("3c", "sync what was written, if anything was, and note that it is");
  }

 private:
  using Done = Result<void, StorageError>;

  // Makes the next segment, with the hard state. The segment and its name are durable.
  Done begin_segment(std::uint64_t number) {
    not_implemented("3c", "make segment `number`");
  }

  // Reads segment `number`. Afterwards the last segment is open, and end_ is the end of its last
  // record.
  Done replay(std::uint64_t number, Index& highest) {
    not_implemented("3c", "apply the segment's records, and judge one that is not whole");
  }

  // Given, but you may change it: the functions above use these.

  bool apply(const Record& record, Index& highest) {
    Decoder payload(record.payload);
    if (record.kind == RecordKind::hard_state) replayed_.put(hard_state_ = payload.hard_state());
    if (record.kind != RecordKind::entry) return true;
    const Entry entry = payload.entry();
    highest = std::max(highest, entry.index);
    return replayed_.put(entry);
  }

  Done write(std::string_view records) {
    is_dirty_ = true;
    PATINA_TRY(file_.write(end_, records));
    end_ += records.size();
    return {};
  }

  std::uint64_t number() const { return highest_.rbegin()->first; }

  StoreFiles files_;
  std::uint64_t segment_bytes_;
  StoreFile file_;                          // the last segment
  std::uint64_t end_ = 0;                   // the end of its data
  bool is_dirty_ = false;                   // does it have unsynced data?
  std::map<std::uint64_t, Index> highest_;  // the highest index in each segment that counts
  HardState hard_state_;                    // the newest hard state
  Replayed replayed_;
};

}  // namespace patina::raft
