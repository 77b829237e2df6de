// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BackupTarget: where a backup goes, and what becomes of the file that is there (decision 79).
//
// Interface:
//   BackupTarget target(path, is_forced)     "-" is standard output
//   target.open()                            refuses early what finish() would refuse
//   target.descriptor()                      for a BackupWriter
//   target.finish(later)                     the backup is durable, and has its name
//
// Invariant: unless it is forced, it destroys only an empty file, or an earlier backup of the same
// cluster that seems to hold no lost data. Any other backup is kept under a dated name
// (kept_backups.hpp), and any other file is refused.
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
    std::string positions;  // log_positions.hpp; empty: unknown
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
  std::filesystem::path path_;  // behind all links
  std::optional<BackupDescriptor> stream_;
  PartialFile partial_;
};

}  // namespace patina::app
