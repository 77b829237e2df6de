// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeLog: one log for all Raft groups of a node, in files called segments.
//
// Interface:
//   NodeLog::open(files, visit)     reads the log, also after a crash: calls visit(segment, record)
//                                   for each record, in the order of writing
//   log.write(records)              appends all of them with one write; not durable yet
//   log.begin_sync() -> LogSync     sync.run() may run elsewhere while more is written
//   log.end_sync(sync)              all data from before begin_sync() is durable; or an error
//   log.segment()                   the number of the file to which write() writes
//   log.remove_before(segment)      removes files that nobody needs any more (5c says which)
//
// Contract:
//   - the records that open() visits are durable when it returns. After a failed sync the kernel
//     may still show bytes that are not on the disk. So open() writes and syncs all data again that
//     no mark shows as durable;
//   - a record that a crash cut off ends the log. Damage to synced data is an error that names the
//     file and the byte: a forgotten vote is worse than a node that does not start;
//   - write() begins a new segment once one has segment_bytes_max bytes. All segments but the last
//     are durable;
//   - the last segment ends in zeros, the room for what comes next: a file that keeps its size is
//     synced in half the time, because only the data goes to the disk. No record looks like zeros;
//   - after an error the log does no more work: destroy the node, and open it again. A failed sync
//     is never repeated, because the second one may succeed although the data is lost.
// Rests on: fsync(2), "fsync on the file doesn't ensure that the entry in the directory has reached
// disk"; Rebello et al., "Can applications recover from fsync failures?", ATC 2020.
// Thread rule: one thread; LogSync::run() alone may run in another.
#pragma once

#include <patina/cluster/log_record.hpp>
#include <patina/raft/store_files.hpp>
#include <server/wal/log_extent.hpp>
#include <server/wal/log_file.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

using raft::StorageError;

// The syncs of one log, from whichever thread. Linux reports a failed write-back once for each open
// file (fsync(2), EIO), so of two concurrent syncs one may succeed although its data is lost. They
// therefore take turns, and after the first error all of them fail.
class SyncTurns {
 public:
  storage::Errno sync(storage::File& file);

 private:
  std::mutex mutex_;
  storage::Errno error_ = storage::Errno::none;
};

// One sync, from its beginning to its end.
class LogSync {
 public:
  void run();
  bool is_done() const { return result_ == storage::Errno::none; }  // REQUIRES: run() has come back

 private:
  friend class NodeLog;
  std::shared_ptr<storage::File> file_;
  std::shared_ptr<SyncTurns> turns_;
  std::uint64_t segment_ = 0;
  std::uint64_t end_ = 0;
  storage::Errno result_ = storage::Errno::none;
};

class NodeLog {
 public:
  using Done = Result<void, StorageError>;
  using Visit = std::function<void(std::uint64_t segment, LogRecord record)>;

  using Opened = Result<std::unique_ptr<NodeLog>, StorageError>;
  static constexpr std::uint64_t usual_segment_bytes = 16 << 20;

  static Opened open(storage::Directory& files, const Visit& visit,
                     std::uint64_t segment_bytes_max = usual_segment_bytes);
  Done write(const std::vector<LogRecord>& records);
  LogSync begin_sync() const;
  Done end_sync(const LogSync& sync);

  std::uint64_t segment() const { return segment_; }
  std::uint64_t first_segment() const { return first_; }
  LogExtent extent() const { return {first_, segment_, last_write_}; }
  // How far the log is durable, as one number that only grows, across restarts too.
  std::uint64_t position() const { return (segment_ << 40) + synced_; }

  // A file that is left over after a crash goes the next time.
  Done remove_before(std::uint64_t segment);

 private:
  static constexpr std::uint64_t room_bytes = 64 << 10;

  NodeLog(storage::Directory& files, std::uint64_t segment_bytes_max);
  std::string name() const;

  template <class Act>
  Done attempt(const std::string& what, Act&& act) {
    const storage::Errno result = act();
    if (result == storage::Errno::none) return {};
    return unexpected(
        StorageError{result, "could not " + what + ": " + std::string(storage::name_of(result))});
  }

  Done begin_segment(std::uint64_t number);
  Done replay(const Visit& visit);

  // Of the last segment: cuts off what a crash left of a record, and writes the rest again as far
  // as nothing says that it is on disk.
  Done make_durable(std::string_view text, const LogFileEnd& found);

  storage::Directory& files_;
  std::uint64_t segment_bytes_max_;
  std::shared_ptr<storage::File> file_;  // the last segment
  std::shared_ptr<SyncTurns> turns_ = std::make_shared<SyncTurns>();
  std::uint64_t first_ = 0;
  std::uint64_t segment_ = 0;
  std::uint64_t end_ = 0;       // of what is written in it
  std::uint64_t room_end_ = 0;  // of the zeros after that: the size of the file
  std::uint64_t synced_ = 0;    // of what is written, what is durable
  std::uint64_t marked_ = 0;    // up to which a mark says so
  std::string buffer_;
  LogLandmark last_write_;
};

}  // namespace patina::cluster
