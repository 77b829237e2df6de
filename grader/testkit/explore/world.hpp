// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The state of the execution that runs: its threads, its objects, what the search chose.
//
//   threads   fibers; exactly one runs, `current`. `enabled` are those that could do a step now.
//   objects   one table a kind. An object of the shim holds an index and the number of the
//             execution in which that index means something; all else about it is here.
//   trail     every choice that was made: enough to make the same execution again
//
// Nothing is allocated during a step: tables keep their memory from one execution to the next.
// What every step goes through is inlined by force: an execution is over in a few hundred
// nanoseconds, and calls are a good part of it.
// Invariants: current < thread_count; a bit in enabled, yielded, timed or dreaming belongs to a
// thread that is not done.
// Thread rule: one thread of the system.
#pragma once

#include <testkit/arena.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/core.hpp>
#include <testkit/life.hpp>

#include <cstddef>

#include "clocks.hpp"
#include "gaps.hpp"
#include "jump.hpp"

namespace testkit::explore {

using Mask = std::uint32_t;
constexpr Mask bit(int thread) { return Mask{1} << thread; }

// --- operations, as the search sees them ---------------------------------------------------------

// What a thread is about to do. Two operations of different threads commute unless they meet on an
// object and one of them writes, or both are sequentially consistent and one is a fence.
struct Operation {
  std::uint32_t object = 0;  // 0: none. Numbers are unique over all kinds.
  std::uint32_t second = 0;  // a wait touches its condition and its mutex
  Access access = Access::none;
  bool is_fence = false;
  bool is_sequential = false;
};
bool commute(const Operation& a, const Operation& b);

// --- objects -------------------------------------------------------------------------------------

struct Birth {
  std::uint32_t number = 0;  // unique over all kinds
  Epoch epoch = 0;
  std::int8_t thread = -1;  // -1: older than the execution
  bool is_alive = false;
};

inline constexpr int history_max = 8;
using Stamp = std::int32_t;    // a place in an atomic's modification order
using ViewId = std::uint32_t;  // 0: nothing known

struct Store {
  Bits bits;
  Stamp stamp;
  ViewId view;          // what a reader that acquires comes to know
  std::uint32_t event;  // in the trace
  std::uint32_t head;   // the event that began the release sequence
  bool is_rmw;          // read its neighbour: nothing may be put between them
};

struct AtomRecord {
  const Atom* atom = nullptr;
  Birth birth;
  int count = 0;  // of stores, the newest last
  Store stores[history_max];
  VectorClock accessed;  // the epoch of each thread's last access
  std::uint32_t accessed_event[threads_max];
};

struct LockRecord {
  const Lock* lock = nullptr;
  Birth birth;
  int owner = -1;  // of the exclusive lock
  Mask sharers = 0;
  Mask waiting = 0;  // threads whose next operation is to lock it exclusively
  Mask waiting_shared = 0;
  VectorClock released;
  ViewId view = 0;  // the same with what is known of atomics
  ViewId shared_view = 0;
  std::uint32_t event = 0;  // of the last unlock
};

struct ConditionRecord {
  const Condition* condition = nullptr;
  Birth birth;
  Mask sleeping = 0;
  int lost_notifications = 0;  // that came when nobody slept, since the last one that woke
};

struct CellRecord {
  const Cell* cell = nullptr;
  Birth birth;
  std::int8_t writer = -1;  // the last one, and when
  Epoch write_epoch = 0;
  std::uint32_t write_event = 0;
  VectorClock reads;
  std::uint32_t read_event[threads_max];
  Mask reading = 0;  // inside of with()
  int writing = -1;  // inside of with_mut()
};

// --- threads -------------------------------------------------------------------------------------

enum class Phase : std::uint8_t { ready, done };
enum class Sleep : std::uint8_t { none, condition, address, time, join, lock };

// Of a fiber, or the one that explore() was called on. AddressSanitizer's shadow of a stack that
// was left in the middle of things is carried over to the next fiber on it, and so is its "fake
// stack", where it keeps local variables to see them used after their return.
struct Stack {
  const void* bottom = nullptr;
  std::size_t size = 0;
  char* top = nullptr;   // where the first frame begins; next_room() is above
  std::size_t room = 0;  // below it
  void* fake_stack = nullptr;
};
struct Exceptions {  // those that are being handled: what __cxa_get_globals() points to
  void* caught = nullptr;
  std::size_t uncaught = 0;  // an unsigned int and its padding
};
struct Local {
  const void* key;
  void* value;
  void (*end)(void*);
};

// A step that a thread has made since another thread last changed something (spinning.hpp).
struct Visit {
  std::uint64_t key;
  std::uint32_t own_changes;  // of the thread, when it last came here
  std::uint16_t repeats;
  std::uint16_t idle_repeats;  // those after a round that changed nothing
};

// All that is zero when a thread begins: one write of a few words.
struct Beginning {
  VectorClock acquirable{};  // what an acquire fence would teach it
  Exceptions exceptions;
  Operation pending;
  ViewId released = 0;            // what it knew at its last release fence
  Mask joiners = 0;               // who waits for its end
  std::uint32_t change_seen = 0;  // fairness: how long it has run without anything changing
  int idle = 0;
  std::uint32_t own_changes = 0;
  std::uint32_t site = 0;     // the line or the instruction of its pending operation
  std::uint32_t context = 0;  // a hash of the calls that it is in, if the compiler announces them
  std::uint32_t call_depth = 0;
  bool has_yielded = false;  // or slept, since another thread changed something
  Phase phase = Phase::ready;
  Sleep sleep = Sleep::none;
};

// A power of two: the place of a thread is one shift away.
struct alignas(512) Thread : Beginning {
  Place place;  // where it was left
  Stack stack;
  void (*body)(void*) = nullptr;
  void* argument = nullptr;
  bool is_starting = false;  // has not reached its first scheduling point
  int spawner = -1;          // whom to go back to then

  VectorClock clock;                   // what it knows
  PlainVector<Stamp> seen;             // of each atomic, the newest store that it knows
  PlainVector<Stamp> acquirable_seen;  // the same for an acquire fence
  PlainVector<std::uint8_t> stale;     // how often running it read an old store of each atomic

  std::uint32_t reaches = 0;  // the atomic that the pending operation is on
  const void* sleeps_on = nullptr;
  std::uint32_t sleeps_object = 0;
  Nanoseconds deadline{};
  bool is_woken = false;
  Where sleep_where;
  std::uint64_t parked_at = 0;  // the value of the atomic

  PlainVector<Local> locals;
  PlainVector<Visit> visits;
  std::size_t last_visit = 0;
  void* thread_pointer = nullptr;  // to its thread-local storage; null: all threads share one
};

// --- choices -------------------------------------------------------------------------------------

using Choices = PlainVector<std::uint8_t>;
struct Trail {
  Choices schedule;  // who did the next step
  Choices branches;  // which of several possible outcomes a step had
  void clear() { schedule.clear(), branches.clear(); }
};
void grow(Choices& choices);
[[gnu::always_inline]] inline void note_choice(Choices& choices, int chosen) {
  if (choices.size() == choices.capacity()) [[unlikely]]
    grow(choices);
  if (choices.size() == choices.capacity()) __builtin_unreachable();
  choices.push_back(static_cast<std::uint8_t>(chosen));
}

// What a program that is compiled for the explorer adds to it (runtime/).
struct Runtime {
  void (*begin_exploration)();
  void (*begin_thread)(int thread);
  void (*end_execution)();
  void (*end_exploration)();
};
inline const Runtime* runtime = nullptr;

// True while an execution runs, except in other threads of the system.
[[gnu::tls_model("initial-exec")]] inline thread_local bool is_explored_thread = false;

struct World {
  Thread threads[threads_max];  // first: one addition less to find a thread
  bool is_running = false;
  bool is_weak = false;
  bool is_tracing = false;
  bool is_weighed = false;  // switches and preemptions are counted
  std::uint32_t epoch = 0;  // the number of the execution
  Options options;
  LifeMark lives;  // what an execution leaves behind is told and forgotten

  int current = 0;
  Thread* self = threads;  // the current one
  int thread_count = 0;
  Mask enabled = 0;
  Mask yielded = 0;   // waits until something changes
  Mask timed = 0;     // enabled only because a deadline may pass
  Mask dreaming = 0;  // asleep, and may be woken for no reason
  Mask alive = 0;
  int spurious_left = 0;
  std::uint32_t steps = 0;
  std::uint32_t switches = 0;     // from one thread to another
  std::uint32_t preemptions = 0;  // those of a thread that could have gone on
  std::uint32_t changes = 0;
  int idle_rounds = 0;
  Nanoseconds now{};

  bool is_unfair = false;        // a thread that waits may spin on; the rest is spinning.hpp's
  bool has_passed_over = false;  // fair scheduling has held a thread back, in this exploration
  bool is_lingering = false;     // thread 0 waits until no other thread has anything to do
  bool spinner_repeats = false;  // its pending step is one of its loop
  int spinner = -1;              // the thread that spins on
  Mask disturbed = 0;            // another thread has changed something since their last step
  Mask endless = 0;              // have spun on in vain since the last change
  Mask futile = 0;               // in a loop that was endless in an earlier execution
  int waits = 0;
  int vain_spins = 0;
  std::uint32_t spins = 0;  // steps of the spinner
  std::uint64_t spins_total = 0;
  PlainVector<std::uint64_t> endless_keys;
  unsigned gaps = 0;  // a bit for each Gap of this exploration
  bool has_weaker_access = false;       // than seq_cst, in this exploration
  bool has_used_seq_cst_order = false;  // that order alone has ruled out a store

  PlainVector<AtomRecord> atoms;
  PlainVector<LockRecord> locks;
  PlainVector<ConditionRecord> conditions;
  PlainVector<CellRecord> cells;
  PlainVector<std::uintptr_t> misused_bytes;  // of plain memory, found in this exploration
  PlainVector<std::uint32_t> accepted_sites;   // of accesses whose races are ignored
  std::uint32_t race_sites[2] = {};            // of the race on plain memory that failed
  std::uint32_t atom_count = 0, lock_count = 0, condition_count = 0, cell_count = 0;
  std::uint32_t object_count = 0;

  PlainVector<Stamp> sequential;  // of each atomic, the newest store that seq_cst order knows
  Trail trail;
  Failure failure;
  bool has_failed = false;
  bool is_pruned = false;  // the search has no use for the rest of this execution
  bool is_undone = false;  // a stub was reached
  Place home;
  void* home_pointer = nullptr;  // the thread pointer of whoever called explore()
};
extern World world;

inline Thread& me() { return *world.self; }
inline void note_gap(Gap gap) { world.gaps |= 1U << static_cast<unsigned>(gap); }

// Is the caller part of the test? If not, it is the testkit, or runs outside of an execution.
inline bool is_watched() { return is_explored_thread && arena_pauses == 0 && world.is_running; }

// --- the course of an execution ------------------------------------------------------------------

void note_change();           // something that a waiting loop could be waiting for
[[noreturn]] void go_home();  // ends the execution, finished or not
[[noreturn, gnu::cold]] void fail(Kind kind, std::string text, Where where,
                                  std::vector<std::uint32_t> events = {});
void note_failure(Kind kind, std::string_view text, Where where,
                  const std::vector<std::uint32_t>& events);  // ends at the next point
[[noreturn, gnu::cold]] void fail_deadlock();
void run_execution(void (*body)(void*), void* argument);

}  // namespace testkit::explore
