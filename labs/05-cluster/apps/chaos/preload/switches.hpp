// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Switches: flags in shared memory that select a node's disk and clock faults. The program `chaos`
// sets the flags. The library that is preloaded into the node (preload.cpp) reads them, and injects
// the faults.
//
// Interface:
//   switches_variable        the environment variable that names a node's file of switches
//   map_switches(path)       maps that file, which both processes share; returns null on failure
// Invariants: a new file is all zeros, which means no fault. The switches outlive a node's restart.
// Thread rule: any thread of any process; all fields are lock-free atomics.
#pragma once

#include <atomic>
#include <cstdint>

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

namespace patina::chaos {

inline constexpr const char* switches_variable = "PATINA_CHAOS_SWITCHES";

struct Switches {
  std::atomic<std::int64_t> clock_offset_s;  // added to the time of day
  std::atomic<std::int64_t> stall_s;         // delays the next sync, which resets this to 0
  std::atomic<bool> stalls_only_rows;        // only a sync of SQLite's files may stall
  std::atomic<bool> fails_reads;             // pread() fails with EIO
  std::atomic<bool> has_failed_read;
};
static_assert(std::atomic<std::int64_t>::is_always_lock_free);

inline Switches* map_switches(const char* path) {
  const int file = ::open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return nullptr;
  void* memory = MAP_FAILED;
  if (::ftruncate(file, sizeof(Switches)) == 0)
    memory = ::mmap(nullptr, sizeof(Switches), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  ::close(file);
  return memory == MAP_FAILED ? nullptr : static_cast<Switches*>(memory);
}

}  // namespace patina::chaos
