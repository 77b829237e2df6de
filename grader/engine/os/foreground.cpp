// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/foreground.hpp>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

namespace grader::os {
namespace {

int open_foreground_lock(const std::filesystem::path& root, int more_flags) {
  return ::open((root / "build/.foreground").c_str(), O_RDONLY | O_CLOEXEC | more_flags, 0644);
}

}  // namespace

// If the lock file does not exist, no `watch` has ever run here, and no lock is needed.
Foreground::Foreground(const std::filesystem::path& root) : fd_(open_foreground_lock(root, 0)) {
  while (fd_ >= 0 && ::flock(fd_, LOCK_SH) != 0 && errno == EINTR) {
  }
}

Foreground::~Foreground() {
  if (fd_ >= 0) ::close(fd_);
}

bool has_foreground(const std::filesystem::path& root) {
  const int fd = open_foreground_lock(root, O_CREAT);
  if (fd < 0) return false;
  const bool is_held = ::flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  // Unlock explicitly: close() is not enough if a child that was just forked shares the descriptor.
  ::flock(fd, LOCK_UN);
  ::close(fd);
  return is_held;
}

}  // namespace grader::os
