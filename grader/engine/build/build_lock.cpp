// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/build_lock.hpp>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>

namespace grader {
namespace {

std::atomic<bool> asks_to_give_way{true};

// A process asks by locking this file. It is outside the folder, which the holder may empty.
std::filesystem::path queue_of(const std::filesystem::path& folder) {
  return folder.string() + ".queue";
}

}  // namespace

BuildLock::BuildLock(const std::filesystem::path& folder, const Progress& progress) {
  const std::filesystem::path file = folder / "grader.lock";
  if (lock_.emplace(file, std::try_to_lock).is_held()) return;
  progress("wait", 0, 0, folder.filename().string());
  std::optional<FileLock> queue;
  if (asks_to_give_way) queue.emplace(queue_of(folder));
  lock_.emplace(file);
}

bool is_asked_to_give_way(const std::filesystem::path& folder) {
  const int fd = ::open(queue_of(folder).c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const bool is_held = ::flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  // Unlock explicitly: close() is not enough if a child that was just forked shares the descriptor.
  ::flock(fd, LOCK_UN);
  ::close(fd);
  return is_held;
}

void never_ask_to_give_way() { asks_to_give_way = false; }

}  // namespace grader
