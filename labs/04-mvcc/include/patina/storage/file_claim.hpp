// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FileClaim: says that one engine has a database file, so that no second one opens it. Latches and
// timestamps are in the memory of one process: two that write to one file would break every rule.
//
// Interface:
//   claim.take(path)     an empty sentence, or why it cannot be had
// Its lock is on a file of its own, PATH-lock, which stays. The kernel lets the lock go when the
// process ends, however it ends (flock(2)). A lock on the database itself would not do: closing any
// descriptor of that file takes SQLite's own locks away (sqlite.org/howtocorrupt.html, 2.2).
// Thread rule: one thread.
#pragma once

#include <patina/storage/posix.hpp>

#include <cstring>
#include <string>

#include <sys/file.h>

namespace patina::storage {

class FileClaim {
 public:
  std::string take(const std::string& path);

 private:
  detail::Descriptor lock_;
};

}  // namespace patina::storage
