// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PartialFile: PATH.partial, which a backup fills, and which becomes PATH once it is complete.
//
// Interface:
//   partial.create(path)      creates a private file. It first deletes any leftover of that name
//   partial.descriptor()      the descriptor to write to
//   partial.seal()            copies the mode, ACL and owner of PATH, if PATH exists, and syncs
//   partial.rename()          renames the file to PATH, durably
// The destructor removes a file that was not renamed.
// Invariant: the writer holds a lock on the file, so two backups never write one PATH at once.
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
