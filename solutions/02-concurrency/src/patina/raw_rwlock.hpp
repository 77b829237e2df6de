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
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "wait until no writer is inside or waits, and come in");
    if (!try_lock_read()) [[unlikely]] wait_to_read(sleep);
    // END SOLUTION
  }
  [[nodiscard]] bool try_lock_read() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "come in to read if no writer is inside or waits");
    // (Mutant 2g-readers-pass-writers: only `writing` is checked, and writers starve.)
    std::uint32_t seen = word_.load(rt::memory_order_relaxed);
    while ((seen & (writing | writer_waits)) == 0) {
      PATINA_ASSERT(seen < readers_max, "so many readers are guards that were leaked");
      if (word_.compare_exchange_weak(seen, seen + one_reader, rt::memory_order_acquire,
                                      rt::memory_order_relaxed)) {
        return true;
      }
    }
    return false;
    // END SOLUTION
  }
  [[nodiscard]] bool lock_read_until(rt::clock::time_point deadline) {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "come in to read, or give up at the deadline");
    return wait_to_read(SleepUntil{deadline});
    // END SOLUTION
  }
  void unlock_read() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "leave, and wake the writer that waits if this was the last");
    // Release: the next writer writes only after this thread has read. After fetch_sub, this thread
    // must not read the lock again. (Mutants 2g-read-unlock-is-relaxed, 2g-reader-looks-back.)
    const std::uint32_t seen = word_.fetch_sub(one_reader, rt::memory_order_release);
    if ((seen & ~reader_waits) == (one_reader | writer_waits)) rt::unpark_all(word_);
    // END SOLUTION
  }

  void lock_write() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "announce yourself, wait until nobody is inside, and come in");
    if (!try_lock_write()) [[unlikely]] wait_to_write(sleep);
    // END SOLUTION
  }
  [[nodiscard]] bool try_lock_write() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "come in to write if nobody is inside");
    std::uint32_t seen = word_.load(rt::memory_order_relaxed);
    while (is_free(seen)) {
      if (word_.compare_exchange_weak(seen, seen | writing, rt::memory_order_acquire,
                                      rt::memory_order_relaxed)) {
        return true;
      }
    }
    return false;
    // END SOLUTION
  }
  [[nodiscard]] bool lock_write_until(rt::clock::time_point deadline) {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "come in to write, or give up at the deadline and say so");
    if (wait_to_write(SleepUntil{deadline})) return true;
    if (has_waiting_writer()) return false;  // that writer still needs the note
    // A writer that has come just now repeats its note. (Mutant 2g-giving-up-leaves-a-trace.)
    word_.fetch_and(~writer_waits, rt::memory_order_relaxed);
    rt::unpark_all(word_);
    return false;
    // END SOLUTION
  }
  void unlock_write() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "leave, and wake those that wait");
    let_in(0);
    // END SOLUTION
  }
  void downgrade() {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "become a reader, and wake those that wait");
    let_in(one_reader);  // (mutant 2g-downgrade-opens)
    // END SOLUTION
  }

  bool is_locked() const {
    // BEGIN SOLUTION(2g)
    // STUB: not_implemented("2g", "say whether anybody is inside");
    return !is_free(word_.load(rt::memory_order_relaxed));
    // END SOLUTION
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

  // BEGIN SOLUTION(2g, extra)
  // STUB:
  // A waiting thread first makes a note, so that a leaving thread wakes it. The last writer deletes
  // both notes and wakes all threads; those that come too late make their note again.
  // All writers share one note, so only this count tells whether a writer still needs it. seq_cst:
  // a writer that leaves or gives up sees every writer that already sleeps.
  rt::atomic<std::uint32_t> writers_waiting_{0};

  bool has_waiting_writer() const { return writers_waiting_.load(rt::memory_order_seq_cst) != 0; }
  template <class Park>
  [[gnu::noinline]] bool wait_to_write(Park park) {
    writers_waiting_.fetch_add(1, rt::memory_order_seq_cst);
    const bool is_inside = retry_write(park);
    writers_waiting_.fetch_sub(1, rt::memory_order_seq_cst);
    return is_inside;
  }
  void leave_with_notes(std::uint32_t word) {
    word_.fetch_sub(writing - word, rt::memory_order_release);
    rt::unpark_all(word_);
  }

  // END SOLUTION
  // BEGIN SOLUTION(2g)
  // STUB:
  template <class Park>
  [[gnu::noinline]] bool wait_to_read(Park park) {
    while (!try_lock_read()) {
      const std::uint32_t seen = note(reader_waits);
      if ((seen & (writing | writer_waits)) == 0) continue;
      if (!park(word_, seen)) return try_lock_read();
    }
    return true;
  }
  template <class Park>
  bool retry_write(Park park) {
    while (!try_lock_write()) {
      const std::uint32_t seen = note(writer_waits);
      if (is_free(seen)) continue;
      if (!park(word_, seen)) return try_lock_write();
    }
    return true;
  }

  // The writer leaves `word` behind. (Mutants 2g-write-unlock-is-relaxed, 2g-writer-wakes-one.)
  void let_in(std::uint32_t word) {
    if (has_waiting_writer()) [[unlikely]] return leave_with_notes(word);
    const std::uint32_t seen = word_.exchange(word, rt::memory_order_release);
    if ((seen & (writer_waits | reader_waits)) != 0) [[unlikely]] rt::unpark_all(word_);
  }
  // END SOLUTION
};

}  // namespace patina
