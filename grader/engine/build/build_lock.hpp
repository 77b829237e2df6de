// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The lock of a build folder, which keeps two graders from building there at once.
//
// Interface:
//   BuildLock lock(folder, progress)   holds the lock while it lives. If it has to wait, it tells
//                                      `progress` so, and asks the holder to give way
//   is_asked_to_give_way(folder)       does another process wait for the lock?
//   never_ask_to_give_way()            from now on this process waits without asking. `watch` calls
//                                      it, or two of them would interrupt each other for ever
//
// Thread rule: one object a thread; the functions are safe to call from any thread.
#pragma once

#include <grader/course/request.hpp>
#include <grader/engine/os/file_lock.hpp>

#include <filesystem>
#include <optional>

namespace grader {

class BuildLock {
 public:
  BuildLock(const std::filesystem::path& folder, const Progress& progress);

 private:
  std::optional<FileLock> lock_;
};

bool is_asked_to_give_way(const std::filesystem::path& folder);
void never_ask_to_give_way();

}  // namespace grader
