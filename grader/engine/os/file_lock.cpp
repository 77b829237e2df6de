// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/os/interruption.hpp>

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

namespace grader {

FileLock::FileLock(const std::filesystem::path& path)
    : fd_(::open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0644)) {
  if (fd_ < 0) fd_ = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);  // another user's will do
  while (fd_ >= 0 && ::flock(fd_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    ::poll(nullptr, 0, 20);
    if (!os::is_interrupted()) continue;
    ::close(fd_);
    throw os::Interrupted();
  }
}

FileLock::FileLock(const std::filesystem::path& path, std::try_to_lock_t)
    : fd_(::open(path.c_str(), O_CREAT | O_RDONLY | O_CLOEXEC, 0644)) {
  if (fd_ >= 0 && ::flock(fd_, LOCK_EX | LOCK_NB) != 0) ::close(std::exchange(fd_, -1));
}

FileLock::~FileLock() {
  if (fd_ >= 0) ::close(fd_);
}

}  // namespace grader
