// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteLocks: what the connections to one database file share while they are in one process. The
// locks of the file, and the index of its write-ahead log, which is memory and never a file here.
//
// Interface:
//   locks.lock(held, level), unlock(held, level), is_reserved()   of the file: SQLITE_LOCK_...
//   locks.index(held, nth, bytes, extends)                        a piece of the index
//   locks.lock_index(held, first, count, flags)                   its slots: SQLITE_SHM_...
//   locks.leave_index(held)                                       the last one out clears it
// `held` is what one connection has; it starts empty, and release(held) gives all of it back.
//
// The rules are those of sqlite3.h (File Locking Levels, Flags for the xShmLock VFS method): many
// may hold SHARED, one may hold more; a slot is held by many or exclusively by one. Nobody waits:
// what cannot be had now is SQLITE_BUSY.
// Thread rule: one thread.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <vector>

#include <sqlite3.h>

namespace patina::storage {

class SqliteLocks {
 public:
  struct Held {
    int level = SQLITE_LOCK_NONE;
    unsigned shared = 0;     // slots of the index, a bit each
    unsigned exclusive = 0;  // likewise
    bool has_index = false;
  };

  int lock(Held& held, int level);

  void unlock(Held& held, int level);
  bool is_reserved() const { return highest_ >= SQLITE_LOCK_RESERVED; }

  // Returns null where the index has no such piece yet and `extends` is false.
  volatile void* index(Held& held, std::size_t nth, std::size_t bytes, bool extends);

  int lock_index(Held& held, int first, int count, int flags);

  void leave_index(Held& held);
  void release(Held& held);

 private:
  static constexpr int exclusively = -1;

  void unlock_index(Held& held, unsigned slots);

  int holders_ = 0;                 // of SHARED or more
  int highest_ = SQLITE_LOCK_NONE;  // what the one has that holds more than SHARED
  int users_ = 0;                   // of the index
  std::vector<std::unique_ptr<char[]>> pieces_;
  std::array<int, SQLITE_SHM_NLOCK> slots_{};  // how many share it, or `exclusively`
};

}  // namespace patina::storage
