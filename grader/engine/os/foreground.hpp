// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets `watch` find out that the user is waiting for another command in the same course, such as
// `run`. `watch` then pauses its background builds, so that they do not slow that command down.
//
// Interface:
//   Foreground foreground(root)   marks this process as such a command while the object lives
//   has_foreground(root)          is such a command running? The first call creates the lock file
//
// The commands take a shared lock, so they never wait for each other. The kernel releases the lock
// when a process dies.
// Thread rule: safe to call from any thread.
#pragma once

#include <filesystem>

namespace grader::os {

class Foreground {
 public:
  explicit Foreground(const std::filesystem::path& root);
  ~Foreground();
  Foreground(const Foreground&) = delete;
  Foreground& operator=(const Foreground&) = delete;

 private:
  int fd_;
};

bool has_foreground(const std::filesystem::path& root);

}  // namespace grader::os
