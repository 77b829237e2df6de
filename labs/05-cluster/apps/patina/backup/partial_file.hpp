// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PartialFile: PATH.partial, which a backup fills, and which becomes PATH once it is complete.
//
// Interface:
//   partial.create(path)      a new, private file. A leftover of that name is deleted, not reused
//   partial.descriptor()
//   partial.seal()            gives it the mode, ACL and owner of PATH, if that exists, and syncs
//   it partial.rename()          durably
// The destructor removes a file that was not renamed.
// Invariant: its writer holds a lock on it, so two backups never write one PATH at the same time.
// Thread rule: one thread.
#pragma once

#include "backup_io.hpp"

#include <filesystem>

namespace patina::app {

BackupStep sync_folder_of(const std::filesystem::path& path);

class PartialFile {
 public:
  PartialFile() = default;
  PartialFile(const PartialFile&) = delete;
  PartialFile& operator=(const PartialFile&) = delete;
  ~PartialFile();

  BackupStep create(const std::filesystem::path& path);
  int descriptor() const { return file_.get(); }
  BackupStep seal();
  BackupStep rename();

 private:
  BackupStep remove_leftover() const;
  bool is_named(int file) const;
  bool lock(int file) const;
  unexpected<CommandFailure> taken() const;

  std::filesystem::path path_, partial_;
  BackupDescriptor file_;
};

}  // namespace patina::app
