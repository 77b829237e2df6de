// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/wal/node_log.hpp>

#include <patina/try.hpp>

namespace patina::cluster {

storage::Errno SyncTurns::sync(storage::File& file) {
  const std::lock_guard lock(mutex_);
  if (error_ == storage::Errno::none) error_ = file.sync();
  return error_;
}

void LogSync::run() { result_ = turns_->sync(*file_); }

NodeLog::Opened NodeLog::open(storage::Directory& files, const Visit& visit,
                              std::uint64_t segment_bytes_max) {
  std::unique_ptr<NodeLog> log(new NodeLog(files, segment_bytes_max));
  PATINA_TRY(log->replay(visit));
  return log;
}

NodeLog::Done NodeLog::write(const std::vector<LogRecord>& records) {
  if (end_ >= segment_bytes_max_) PATINA_TRY(begin_segment(segment_ + 1));
  buffer_.clear();
  if (synced_ > marked_) append_mark(buffer_, marked_ = synced_);
  for (const LogRecord& record : records) append_frame(buffer_, encode_record(record));
  last_write_ = {segment_, end_, buffer_.substr(0, detail::frame_head_bytes)};
  const std::uint64_t end = end_ + buffer_.size();
  if (end > room_end_) {
    // Preallocate space with zeros. Syncing a file that has grown is slower, because it also
    // commits the file system's journal.
    const std::uint64_t room = std::clamp(end / 4, room_bytes, 8 * room_bytes);
    room_end_ = end + std::min(room, segment_bytes_max_);
    buffer_.resize(room_end_ - end_, '\0');
  }
  PATINA_TRY(attempt("write " + name() + " at byte " + std::to_string(end_),
                     [&] { return file_->write(end_, buffer_); }));
  end_ = end;
  return {};
}

LogSync NodeLog::begin_sync() const {
  LogSync sync;
  sync.file_ = file_;
  sync.turns_ = turns_;
  sync.segment_ = segment_;
  sync.end_ = end_;
  return sync;
}

NodeLog::Done NodeLog::end_sync(const LogSync& sync) {
  PATINA_TRY(attempt("sync " + raft::segment_name(sync.segment_), [&] { return sync.result_; }));
  if (sync.segment_ == segment_) synced_ = std::max(synced_, sync.end_);
  return {};
}

NodeLog::Done NodeLog::remove_before(std::uint64_t segment) {
  for (; first_ < std::min(segment, segment_); ++first_) {
    PATINA_TRY(attempt("remove " + raft::segment_name(first_),
                       [&] { return files_.remove(raft::segment_name(first_)); }));
    // Sync after each unlink. Otherwise they may reach the disk in any order, and replay() treats a
    // gap between segments as damage.
    PATINA_TRY(attempt("sync the folder", [&] { return files_.sync(); }));
  }
  return {};
}

NodeLog::NodeLog(storage::Directory& files, std::uint64_t segment_bytes_max)
    : files_(files), segment_bytes_max_(segment_bytes_max) {}

std::string NodeLog::name() const { return raft::segment_name(segment_); }

NodeLog::Done NodeLog::begin_segment(std::uint64_t number) {
  if (file_ != nullptr) {
    PATINA_TRY(attempt("cut " + name(), [&] { return file_->truncate(end_); }));
    PATINA_TRY(attempt("sync " + name(), [&] { return turns_->sync(*file_); }));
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

NodeLog::Done NodeLog::replay(const Visit& visit) {
  raft::StoreFiles names(files_);
  const std::vector<std::uint64_t> segments = names.segments();
  PATINA_TRY(names.check());  // an unreadable folder must not be mistaken for an empty one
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

NodeLog::Done NodeLog::make_durable(std::string_view text, const LogFileEnd& found) {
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

}  // namespace patina::cluster
