// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `watch` builds in the background. This tells it that the user is waiting for another command in
// the same course.
//
// Interface:
//   Foreground foreground(root)   marks this process as such a command while the object lives
//   has_foreground(root)          is such a command running? The first call creates the lock file
//
// The commands take a shared lock, so they never wait for each other. The kernel releases the lock
// when a process dies.
// Thread rule: any.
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
