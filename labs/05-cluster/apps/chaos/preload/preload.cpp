// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The library that chaos loads into its nodes with LD_PRELOAD. It replaces the C library's
// clock_gettime, fsync, fdatasync and pread, and makes them wrong, slow or failing, as the switches
// in switches.hpp request.
//
// Each replacement gets its symbol name from an asm label, so that it does not clash with the
// declarations (and the fortified inline versions) in the system's headers.
// Thread rule: any thread. The two pointers are set before main() begins.
#include "switches.hpp"

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string_view>

#include <dlfcn.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

patina::chaos::Switches* switches = nullptr;
int (*next_clock_gettime)(clockid_t, timespec*) = nullptr;  // faster than the system call

[[gnu::constructor]] void attach() {
  next_clock_gettime =
      reinterpret_cast<decltype(next_clock_gettime)>(::dlsym(RTLD_NEXT, "clock_gettime"));
  if (const char* const path = std::getenv(patina::chaos::switches_variable))
    switches = patina::chaos::map_switches(path);
}

bool is_of_rows(int file) {
  std::array<char, 32> link{};
  std::array<char, 4096> path{};
  std::snprintf(link.data(), link.size(), "/proc/self/fd/%d", file);
  if (::readlink(link.data(), path.data(), path.size() - 1) < 0) return false;
  return std::string_view(path.data()).find("/rows.db") != std::string_view::npos;
}

int sync_after_stall(long call, int file) {
  if (switches != nullptr && switches->stall_s != 0 &&
      (!switches->stalls_only_rows || is_of_rows(file))) {
    timespec left{switches->stall_s.exchange(0), 0};
    while (::nanosleep(&left, &left) != 0 && errno == EINTR) continue;
  }
  return static_cast<int>(::syscall(call, file));
}

ssize_t read_or_fail(int file, void* bytes, std::size_t size, off_t offset) {
  if (switches == nullptr || !switches->fails_reads)
    return ::syscall(SYS_pread64, file, bytes, size, offset);
  switches->has_failed_read = true;
  errno = EIO;
  return -1;
}

}  // namespace

extern "C" {

int chaos_clock_gettime(clockid_t clock, timespec* time) __asm__("clock_gettime");
int chaos_fsync(int file) __asm__("fsync");
int chaos_fdatasync(int file) __asm__("fdatasync");
ssize_t chaos_pread(int file, void* bytes, std::size_t size, off_t offset) __asm__("pread");
ssize_t chaos_pread64(int file, void* bytes, std::size_t size, off_t offset) __asm__("pread64");

int chaos_clock_gettime(clockid_t clock, timespec* time) {
  const int result = next_clock_gettime != nullptr
                         ? next_clock_gettime(clock, time)
                         : static_cast<int>(::syscall(SYS_clock_gettime, clock, time));
  if (result == 0 && clock == CLOCK_REALTIME && switches != nullptr)
    time->tv_sec += switches->clock_offset_s;
  return result;
}

int chaos_fsync(int file) { return sync_after_stall(SYS_fsync, file); }

int chaos_fdatasync(int file) { return sync_after_stall(SYS_fdatasync, file); }

ssize_t chaos_pread(int file, void* bytes, std::size_t size, off_t offset) {
  return read_or_fail(file, bytes, size, offset);
}

ssize_t chaos_pread64(int file, void* bytes, std::size_t size, off_t offset) {
  return read_or_fail(file, bytes, size, offset);
}

}  // extern "C"
