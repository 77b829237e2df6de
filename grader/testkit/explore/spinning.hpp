// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Handles spin loops under unfair scheduling, in which a yield, a sleep or a long spin does not
// guarantee that another thread runs.
//
// A thread *waits* if it repeats a step while no other thread has changed anything. One repetition
// is enough if the thread has yielded; otherwise it takes a few. The search then has two choices:
//   - skip the thread until something changes, as fair scheduling does;
//   - let the thread *spin on* alone, with no further scheduling choices, until it leaves the loop
//     (to go to sleep, or because it gives up). So a spin of any length is a single choice.
// If the loop does not end, the execution shows nothing new and is pruned, and later executions
// avoid that loop. In a project's own tests (patina::explorer), the result then counts as complete
// only if the loop is provably endless, because one round leaves the thread's state unchanged.
//
// Interface:
//   note_step(thread)       checks whether the thread's new pending operation is a repetition
//   keeps_spinning()        true iff the spinning thread also makes the next step
//   unfair_candidates()     the threads that the search may choose
//   begin_spinning(thread)  call it when the search has chosen a waiting thread
//   await_quiescence()      blocks thread 0 until no other thread has anything to do
//   is_quiescent()          true iff no thread has anything to do
//   stop_lingering()        resumes thread 0 if it is blocked in await_quiescence()
//   note_plain_access(..)   counts non-atomic accesses. A loop that has only such accesses never
//                           reaches the scheduler, so this function interrupts it from time to time
// Invariant: loop rounds that change nothing are all equivalent, so skipping some hides no
// interleaving. If a round does change something, the result is marked as incomplete.
// Thread rule: one OS thread.
#pragma once

#include "world.hpp"

namespace testkit::explore {

// The current execution's state for await_sleep_of_others(), futex_calls() and hold_clock_at().
struct SleepWatch {
  // Thread 0 is waiting until all others sleep. A thread that spins does not count as asleep.
  bool is_awaited = false;
  std::uint64_t futex_calls = 0;
  bool is_clock_held = false;
};
inline SleepWatch sleep_watch;

// While the test holds the clock (held_clock.hpp), a future deadline cannot be reached, so this
// returns Nanoseconds::max() for it. Otherwise it returns `deadline` unchanged.
Nanoseconds reachable_deadline(Nanoseconds deadline);

void note_step(Thread& thread);
bool keeps_spinning();
Mask unfair_candidates();
void begin_spinning(int thread);
void await_quiescence();
inline bool is_quiescent() {
  return (sleep_watch.is_awaited ? world.enabled : world.enabled & ~world.yielded) == 0;
}
void stop_lingering();
void note_plain_access(const void* place, bool is_write);

}  // namespace testkit::explore
