// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BackupTarget: the file or pipe to which a backup is written. It also decides what happens to an
// existing file at that path (decision 79).
//
// Interface:
//   BackupTarget target(path, is_forced)     "-" is standard output
//   target.open()                            opens the target. It fails at once if the path holds
//                                            a file that must not be replaced
//   target.descriptor()                      for a BackupWriter
//   target.finish(later)                     syncs the backup, and gives it its final name
//
// Invariant: without --force, only two kinds of file are overwritten: an empty file, and an earlier
// backup of the same cluster, if the cluster does not seem to have lost data since. Any other
// backup is kept under a dated name (kept_backups.hpp), and any other file is refused.
// Thread rule: one thread.
#pragma once

#include "backup_file.hpp"
#include "partial_file.hpp"

#include <filesystem>
#include <optional>
#include <string>

namespace patina::app {

class BackupTarget {
 public:
  struct Later {  // the new backup
    BackupOrigin origin;
    bool has_keys = false;
    std::string positions;  // commit indexes (log_positions.hpp); empty if unknown
  };

  BackupTarget(std::string path, bool is_forced) : given_(std::move(path)), is_forced_(is_forced) {}

  BackupStep open();
  bool is_streamed() const { return stream_.has_value(); }
  int descriptor() const { return stream_ ? stream_->get() : partial_.descriptor(); }
  std::string name() const { return given_ == "-" ? "standard output" : given_; }
  BackupStep finish(const Later& later);

 private:
  struct Earlier {
    BackupOrigin origin;  // zeros if it cannot be read
    bool has_keys = false;
  };

  Result<std::optional<Earlier>, CommandFailure> earlier_backup() const;
  bool may_lose_data(const Earlier& earlier, const Later& later) const;

  std::string given_;
  bool is_forced_;
  std::filesystem::path path_;  // given_, with symbolic links resolved
  std::optional<BackupDescriptor> stream_;
  PartialFile partial_;
};

}  // namespace patina::app
