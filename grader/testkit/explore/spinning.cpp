// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "spinning.hpp"

#include <algorithm>

#include "livelock.hpp"
#include "schedule.hpp"

namespace testkit::explore {
namespace {

constexpr std::size_t visits_max = 128;
// A thread counts as waiting (spinning.hpp) once it has repeated a step this many times. The first
// limit is for a loop that neither yields nor changes anything. The other two are for a loop that
// changes something, with and without a yield.
constexpr int idle_repeats_max = 3;
constexpr int yielding_repeats_max = 3;
constexpr int busy_repeats_max = 8;
// The step limit for a spin that changes something. It is low, since each round may allocate.
constexpr std::uint32_t busy_spins_max = 2000;
constexpr int vain_spins_max = 16;
// A spin also ends when the thread's own counter in its vector clock reaches this value. That
// counter is a 16-bit Epoch, and needs room for up to Options::steps_max further steps.
constexpr Epoch spinning_epoch_max = 20'000;
// A thread is interrupted after this many non-atomic accesses within one step (a few milliseconds).
constexpr std::uint32_t plain_accesses_max = 500'000;
// A loop's state is compared between rounds only in the first `compared_spins` steps of a spin.
constexpr std::uint32_t compared_spins = 256;

// The current thread's accesses to plain memory.
struct {
  std::uint64_t since;  // the execution and the step at which `count` was last reset
  std::uint32_t count;
  std::uint32_t writes;  // the number of writes outside of the thread's stack
  Mask interrupted;      // the interrupted thread, which must not make the next step
} plain;

// Data about the current spin. begin_spinning() sets it; note_step() updates the last two fields.
struct {
  std::uint64_t key;
  std::uint32_t own_changes;
  bool had_alternative;
  std::uint64_t state;  // the state_of() hash at the start of the loop's latest round
  // True if two rounds in a row began in the same state, which proves that the loop is endless.
  bool is_stuck;
} spin_start;

// Hashes the thread's registers, its stack, and the number of its writes outside of the stack. The
// stack also has leftovers from the explorer's own calls. That is safe: they can make equal states
// look different, but cannot make different states look equal.
[[gnu::noinline, gnu::no_sanitize_address]] std::uint64_t state_of(const Thread& thread) {
  __builtin_unwind_init();  // saves all registers in this frame
  std::uint64_t hash = plain.writes;
  const auto* word = static_cast<const std::uint64_t*>(__builtin_alloca(sizeof hash)) + 1;
  for (; static_cast<const void*>(word) < thread.stack.top; ++word)
    hash = (hash ^ *word ^ hash >> 29) * 0x9e3779b97f4a7c15U;
  return hash;
}

// Identifies an operation and its place in the code. The frame address is part of the key, because
// it distinguishes callers in code for which the compiler does not report function calls.
std::uint64_t key_of(const Thread& thread, const void* frame) {
  std::uint64_t key = reinterpret_cast<std::uintptr_t>(frame);
  for (const std::uint32_t part : {thread.pending.object, thread.site, thread.context,
                                   static_cast<std::uint32_t>(thread.pending.access)})
    key = (key ^ part ^ key >> 29) * 0x9e3779b97f4a7c15U;
  return key;
}

// Another thread has changed something, so this thread's earlier steps no longer count as
// repetitions. Only its latest step is kept, because that step has already seen the change.
void forget_visits(Thread& thread) {
  world.disturbed &= ~bit(world.current);
  thread.has_yielded = thread.has_yielded && thread.pending.access == Access::none;
  if (thread.visits.empty()) return;
  const Visit last = thread.visits[thread.last_visit];
  thread.visits.clear();
  thread.visits.push_back({last.key, last.own_changes, 0, 0});
}

bool is_waiting(const Thread& thread, Visit& visit) {
  ++visit.repeats;
  if (visit.own_changes == thread.own_changes)
    return ++visit.idle_repeats >= (thread.has_yielded ? 1 : idle_repeats_max);
  visit.own_changes = thread.own_changes;
  if (visit.repeats < (thread.has_yielded ? yielding_repeats_max : busy_repeats_max)) return false;
  note_gap(Gap::busy_loop);
  return true;
}

bool is_known_endless(std::uint64_t key) {
  const PlainVector<std::uint64_t>& keys = world.endless_keys;
  return std::find(keys.begin(), keys.end(), key) != keys.end();
}

void end_spinning() {
  world.spinner = -1;
  world.spins_total += world.spins;
  if (world.spins <= traced_spins_max) return;
  note([] {
    const std::string text = std::to_string(world.spins - traced_spins_max) + " more such steps";
    return Event{0, "spin on", "", 0, "", "", {}, 0, 0, text};
  });
}

void give_up_spinning() {
  // Gap::long_spin is only for a loop that changes nothing. For any other loop, keeps_spinning()
  // has already recorded Gap::busy_loop.
  const bool is_idle = me().own_changes == spin_start.own_changes;
  if (runtime != nullptr && is_idle && !spin_start.is_stuck) note_gap(Gap::long_spin);
  if (!is_known_endless(spin_start.key)) world.endless_keys.push_back(spin_start.key);
  if (spin_start.had_alternative) {
    world.is_pruned = true;
    go_home();
  }
  world.yielded |= bit(world.current);
  world.endless |= bit(world.current);
  if (++world.vain_spins > vain_spins_max)
    suspect_livelock("the execution does not end: no thread seems to make progress");
}

}  // namespace

[[gnu::noinline]] void note_step(Thread& thread) {
  const Mask own = bit(world.current);
  if ((world.disturbed & own) != 0) forget_visits(thread);
  const std::uint64_t key = key_of(thread, __builtin_frame_address(0));
  PlainVector<Visit>& visits = thread.visits;
  const auto visit =
      std::find_if(visits.begin(), visits.end(), [=](const Visit& v) { return v.key == key; });
  const bool is_new = visit == visits.end();
  if (is_new && visits.size() == visits_max) visits.clear();
  thread.last_visit = is_new ? visits.size() : static_cast<std::size_t>(visit - visits.begin());
  if (is_new) visits.push_back({key, thread.own_changes, 0, 0});
  if (world.spinner == world.current) {
    world.spinner_repeats = !is_new || thread.pending.access == Access::none;
    if (runtime != nullptr && key == spin_start.key && !spin_start.is_stuck &&
        world.spins < compared_spins) {
      const std::uint64_t state = state_of(thread);
      spin_start.is_stuck = std::exchange(spin_start.state, state) == state;
    }
  } else if (!is_new && is_waiting(thread, *visit)) {
    ++world.waits;
    world.yielded |= own;
    world.futile = is_known_endless(key) ? world.futile | own : world.futile & ~own;
  }
}

bool keeps_spinning() {
  const bool goes_on = world.spinner_repeats && (world.enabled & bit(world.current)) != 0;
  const bool is_busy = me().own_changes != spin_start.own_changes;
  const bool has_room = world.spins < (is_busy ? busy_spins_max : world.options.spins_max) &&
                        me().clock.at[world.current] < spinning_epoch_max;
  if (goes_on && is_busy) note_gap(Gap::busy_loop);
  if (goes_on && has_room) return ++world.spins, true;
  end_spinning();
  if (goes_on) give_up_spinning();
  return false;
}

Mask unfair_candidates() {
  if (is_quiescent()) stop_lingering();
  if (world.enabled == 0) fail_deadlock();
  const Mask candidates = world.enabled & ~world.endless & ~std::exchange(plain.interrupted, 0);
  if (candidates == 0)
    suspect_livelock("every thread that can run waits for something that nobody will do");
  world.futile &= world.yielded;
  return (candidates & ~world.futile) != 0 ? candidates & ~world.futile : candidates;
}

void begin_spinning(int thread) {
  const Thread& spinner = world.threads[thread];
  spin_start.key = spinner.visits[spinner.last_visit].key;
  spin_start.own_changes = spinner.own_changes;
  spin_start.state = 0;
  spin_start.is_stuck = false;
  spin_start.had_alternative = (world.enabled & ~world.yielded) != 0;
  world.yielded &= ~bit(thread);
  world.spinner = thread;
  world.spinner_repeats = true;
  world.spins = 0;
}

void await_quiescence() {
  if (world.alive == bit(0)) return;
  world.is_lingering = true;
  world.enabled &= ~bit(0);
  me().pending = {};
  block();
}

void await_sleep_of_others(Where where) {
  if (!world.is_running || world.current != 0)
    misused("only the first thread of an exploration may wait until the others sleep", where);
  sleep_watch.is_awaited = true;
  await_quiescence();
  sleep_watch.is_awaited = false;
}

void stop_lingering() {
  if (std::exchange(world.is_lingering, false)) world.enabled |= bit(0);
}

void note_plain_access(const void* place, bool is_write) {
  if (!is_watched()) return;
  const Stack& stack = me().stack;
  if (is_write && (place >= stack.top || place < stack.top - stack.room)) ++plain.writes;
  const std::uint32_t step = world.steps + world.spins + overtime.steps;
  const std::uint64_t now = std::uint64_t{world.epoch} << 32 | step;
  if (std::exchange(plain.since, now) != now) plain.count = 0;
  if (++plain.count < plain_accesses_max) return;
  plain.count = 0;
  world.spins_total += plain_accesses_max / 4;  // for the budget, four accesses count as one spin
  const Mask own = bit(world.current);
  if (!me().is_starting) {  // a starting thread yields to the thread that spawned it
    if ((world.enabled & ~world.endless & ~own) == 0) return;
    note_gap(Gap::long_computation);
    if (!is_in_overtime()) plain.interrupted = own;
    world.spinner_repeats = false;
  }
  me().pending = {};
  block();
}

}  // namespace testkit::explore
