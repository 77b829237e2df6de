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
#include <patina/try.hpp>
#include <server/wal/log_file.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

using raft::StorageError;

// One sync, from its beginning to its end.
class LogSync {
 public:
  void run() { result_ = file_->sync(); }
  bool is_done() const { return result_ == storage::Errno::none; }  // REQUIRES: run() has come back

 private:
  friend class NodeLog;
  std::shared_ptr<storage::File> file_;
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
                     std::uint64_t segment_bytes_max = usual_segment_bytes) {
    std::unique_ptr<NodeLog> log(new NodeLog(files, segment_bytes_max));
    PATINA_TRY(log->replay(visit));
    return log;
  }

  Done write(const std::vector<LogRecord>& records) {
    if (end_ >= segment_bytes_max_) PATINA_TRY(begin_segment(segment_ + 1));
    buffer_.clear();
    if (synced_ > marked_) append_mark(buffer_, marked_ = synced_);
    for (const LogRecord& record : records) append_frame(buffer_, encode_record(record));
    const std::uint64_t end = end_ + buffer_.size();
    if (end > room_end_) {
      room_end_ = end + std::min(room_bytes, segment_bytes_max_);
      buffer_.resize(room_end_ - end_, '\0');
    }
    PATINA_TRY(attempt("write " + name() + " at byte " + std::to_string(end_),
                       [&] { return file_->write(end_, buffer_); }));
    end_ = end;
    return {};
  }

  LogSync begin_sync() const {
    LogSync sync;
    sync.file_ = file_;
    sync.segment_ = segment_;
    sync.end_ = end_;
    return sync;
  }
  Done end_sync(const LogSync& sync) {
    PATINA_TRY(attempt("sync " + raft::segment_name(sync.segment_), [&] { return sync.result_; }));
    if (sync.segment_ == segment_) synced_ = std::max(synced_, sync.end_);
    return {};
  }

  std::uint64_t segment() const { return segment_; }
  std::uint64_t first_segment() const { return first_; }

  // A file that is left over after a crash goes the next time.
  Done remove_before(std::uint64_t segment) {
    for (; first_ < std::min(segment, segment_); ++first_)
      PATINA_TRY(attempt("remove " + raft::segment_name(first_),
                         [&] { return files_.remove(raft::segment_name(first_)); }));
    return {};
  }

 private:
  static constexpr std::uint64_t room_bytes = 64 << 10;

  NodeLog(storage::Directory& files, std::uint64_t segment_bytes_max)
      : files_(files), segment_bytes_max_(segment_bytes_max) {}

  std::string name() const { return raft::segment_name(segment_); }

  template <class Act>
  Done attempt(const std::string& what, Act&& act) {
    const storage::Errno result = act();
    if (result == storage::Errno::none) return {};
    return unexpected(
        StorageError{result, "could not " + what + ": " + std::string(storage::name_of(result))});
  }

  Done begin_segment(std::uint64_t number) {
    if (file_ != nullptr) {
      PATINA_TRY(attempt("cut " + name(), [&] { return file_->truncate(end_); }));
      PATINA_TRY(attempt("sync " + name(), [&] { return file_->sync(); }));
    }
    std::unique_ptr<storage::File> file;
    const std::string made = raft::segment_name(number);
    PATINA_TRY(attempt("make " + made, [&] { return files_.open(made, true, file); }));
    PATINA_TRY(attempt("empty " + made, [&] { return file->truncate(0); }));
    PATINA_TRY(attempt("sync the folder", [&] { return files_.sync(); }));
    file_ = std::move(file);
    segment_ = number;
    end_ = room_end_ = synced_ = marked_ = 0;
    return {};
  }

  Done replay(const Visit& visit) {
    raft::StoreFiles names(files_);
    const std::vector<std::uint64_t> segments = names.segments();
    PATINA_TRY(names.check());  // a folder that can't be read is no empty one
    if (segments.empty()) return begin_segment(first_ = 1);
    first_ = segments.front();
    for (std::size_t i = 0; i < segments.size(); ++i) {
      segment_ = first_ + i;
      if (segments[i] != segment_) return names.missing(name());
      PATINA_TRY(const std::string text, names.read(name()));
      const LogFileEnd found = scan_log_file(text, [&](std::string_view payload) {
        std::optional<LogRecord> record = decode_record(payload);
        if (record) visit(segment_, std::move(*record));
        return record.has_value();
      });
      const bool is_last = i + 1 == segments.size();
      if (found.is_damaged || (!is_last && found.end < text.size()))
        return names.damaged(name(), found.end);
      if (is_last) PATINA_TRY(make_durable(text, found));
    }
    return {};
  }

  // Of the last segment: cuts off what a crash left of a record, and writes the rest again as far
  // as nothing says that it is on disk.
  Done make_durable(std::string_view text, const LogFileEnd& found) {
    std::unique_ptr<storage::File> file;
    PATINA_TRY(attempt("open " + name(), [&] { return files_.open(name(), false, file); }));
    const std::string_view tail = text.substr(found.synced, found.end - found.synced);
    PATINA_TRY(attempt("write " + name(), [&] { return file->write(found.synced, tail); }));
    PATINA_TRY(attempt("cut " + name(), [&] { return file->truncate(found.end); }));
    PATINA_TRY(attempt("sync " + name(), [&] { return file->sync(); }));
    PATINA_TRY(attempt("sync the folder", [&] { return files_.sync(); }));
    file_ = std::move(file);
    end_ = room_end_ = synced_ = found.end;
    marked_ = found.synced;
    return {};
  }

  storage::Directory& files_;
  std::uint64_t segment_bytes_max_;
  std::shared_ptr<storage::File> file_;  // the last segment
  std::uint64_t first_ = 0;
  std::uint64_t segment_ = 0;
  std::uint64_t end_ = 0;       // of what is written in it
  std::uint64_t room_end_ = 0;  // of the zeros behind that: the size of the file
  std::uint64_t synced_ = 0;    // of what is written, what is durable
  std::uint64_t marked_ = 0;    // up to which a mark says so
  std::string buffer_;
};

}  // namespace patina::cluster
