// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A lock between processes, held while the object lives. Waits for whoever holds it, or
// until an interruption; with std::try_to_lock it gives up at once.
// Thread rule: one object a thread.
#pragma once

#include <filesystem>
#include <mutex>

namespace grader {

class FileLock {
 public:
  explicit FileLock(const std::filesystem::path& path);
  FileLock(const std::filesystem::path& path, std::try_to_lock_t);
  ~FileLock();
  FileLock(const FileLock&) = delete;
  FileLock& operator=(const FileLock&) = delete;

  bool is_held() const { return fd_ >= 0; }

 private:
  int fd_;
};

}  // namespace grader
