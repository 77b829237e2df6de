// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FolderWatch: notices that the data folder, or one of its files, was deleted, moved or replaced.
//
// A node writes through open descriptors, which keep working when a file has lost its name. The
// node would then acknowledge writes that no restart finds.
//
// Interface:
//   FolderWatch watch(folder, node)   the node must outlive it
//   watch.check()                     makes the node fail if something has changed since the
//                                     previous check
//   co_await watch.run()              checks five times a second, for as long as the node runs
//
// A file that the node keeps open must keep its inode. A finished segment of the WAL must keep its
// size. `cp` overwrites a file in place, so the WAL must also still have its latest write, and the
// one that was the latest at the previous check. SQLite's files are never opened here, because
// closing them would release SQLite's locks (sqlite.org/howtocorrupt.html, 2.2).
// Thread rule: the executor's thread, on which the WAL also creates and removes its segments.
#pragma once

#include <patina/task.hpp>
#include <server/node/node.hpp>

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace patina::app {

class FolderWatch {
 public:
  FolderWatch(std::filesystem::path folder, cluster::Node& node);

  void check();
  Task<void> run();

 private:
  struct Seen {
    dev_t device = 0;
    ino_t inode = 0;
    off_t bytes = 0;
    bool is_open = true;
  };

  // Each returns what has happened to the file or files, or an empty string.
  std::string check_file(const std::filesystem::path& file, bool is_open);
  std::string check_files(const cluster::LogExtent& log);
  std::string check_writes(const cluster::LogExtent& log);

  const std::filesystem::path folder_;
  cluster::Node& node_;
  std::map<std::filesystem::path, Seen> seen_;
  std::uint64_t first_segment_;      // at the previous check
  cluster::LogLandmark last_write_;  // the same
};

}  // namespace patina::app
