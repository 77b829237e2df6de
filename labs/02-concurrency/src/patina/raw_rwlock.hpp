// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2g: RawRwLock, the lock of many readers or one writer.
//
// Interface:
//   lock_read(), lock_write()                   return when this thread has the lock
//   try_lock_read(), try_lock_write()           return true iff it has the lock now; never wait
//   lock_read_until(t), lock_write_until(t)     wait until a time; return true iff it has the lock
//   unlock_read(), unlock_write()               REQUIRES: this thread reads, or writes
//   downgrade()                                 from writing to reading, with no writer in between
//   is_locked()                                 did any thread have it a moment ago?
//
// Contract:
//   - readers hold the lock together; a writer holds it alone, and sees everything that was done
//     before;
//   - a waiting writer keeps new readers out, so it gets the lock when the current readers have
//     left. So a thread that already reads must not ask to read again: it would wait for the
//     writer, and the writer for it. A reader may still slip past a waiting writer at the moment
//     when another writer leaves or gives up;
//   - a thread that gives up waiting leaves no trace, and the threads that it kept out come in;
//   - once unlock has let others in, it no longer reads or writes the lock;
//   - the order in which waiting threads come in is not defined.
// Thread rule: any thread may call it; the thread that locked must unlock.
// See also: std::shared_timed_mutex; Rust's library/std/src/sys/sync/rwlock/futex.rs; Courtois,
// Heymans, Parnas, "Concurrent control with readers and writers", CACM 1971.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rt/park.hpp>

#include <cstdint>

namespace patina {

class RawRwLock {
 public:
  RawRwLock() noexcept = default;
  RawRwLock(const RawRwLock&) = delete;
  RawRwLock& operator=(const RawRwLock&) = delete;

  void lock_read() {
    not_implemented("2g", "wait until no writer is inside or waits, and come in");
  }
  [[nodiscard]] bool try_lock_read() {
    not_implemented("2g", "come in to read if no writer is inside or waits");
  }
  [[nodiscard]] bool lock_read_until(rt::clock::time_point deadline) {
    not_implemented("2g", "come in to read, or give up at the deadline");
  }
  void unlock_read() {
    not_implemented("2g", "leave, and wake the writer that waits if this was the last");
  }

  void lock_write() {
    not_implemented("2g", "announce yourself, wait until nobody is inside, and come in");
  }
  [[nodiscard]] bool try_lock_write() {
    not_implemented("2g", "come in to write if nobody is inside");
  }
  [[nodiscard]] bool lock_write_until(rt::clock::time_point deadline) {
    not_implemented("2g", "come in to write, or give up at the deadline and say so");
  }
  void unlock_write() {
    not_implemented("2g", "leave, and wake those that wait");
  }
  void downgrade() {
    not_implemented("2g", "become a reader, and wake those that wait");
  }

  bool is_locked() const {
    not_implemented("2g", "say whether anybody is inside");
  }

 private:
  // One way to do it: two notes about sleeping threads, the number of readers, and whether a writer
  // has the lock.
  static constexpr std::uint32_t writer_waits = 1;
  static constexpr std::uint32_t reader_waits = 2;
  static constexpr std::uint32_t one_reader = 4;
  static constexpr std::uint32_t readers_max = 1U << 30;
  static constexpr std::uint32_t writing = 1U << 31;

  rt::atomic<std::uint32_t> word_{0};

  // Given: is the lock free? And two ways to sleep while the word is `seen`; false iff the time ran
  // out.
  static bool is_free(std::uint32_t word) { return (word & ~(writer_waits | reader_waits)) == 0; }
  static bool sleep(const rt::atomic<std::uint32_t>& word, std::uint32_t seen) {
    rt::park(word, seen);
    return true;
  }
  struct SleepUntil {
    rt::clock::time_point deadline;
    bool operator()(const rt::atomic<std::uint32_t>& word, std::uint32_t seen) const {
      return rt::park_until(word, seen, deadline);
    }
  };
  // returns the word with the note in it
  std::uint32_t note(std::uint32_t who_waits) {
    return word_.fetch_or(who_waits, rt::memory_order_relaxed) | who_waits;
  }

};

}  // namespace patina
