// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a `watch` that builds ahead that somebody is waiting for another command in this course.
//
// Interface:
//   Foreground foreground(root)   while it lives, this process is such a command
//   has_foreground(root)          is there any? The first call makes the file that they all lock
//
// Commands share the lock, so they never wait for each other. The kernel releases it when a process
// dies. Thread rule: any.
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
