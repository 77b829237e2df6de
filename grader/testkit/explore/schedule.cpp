// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scheduling points, and fairness: a thread that says that it waits (yield, spin_hint, sleep), or
// that has done thirty-two steps while nothing changed, is passed over until something changes or
// nobody else can go. Without that, the search would follow a waiting loop for ever.
// Unfair scheduling (spinning.hpp) finds what this hides.
#include "schedule.hpp"

#include <testkit/arena.hpp>

#include "livelock.hpp"
#include "search.hpp"
#include "trace.hpp"
#include "views.hpp"

namespace testkit::explore {

World world;

namespace {

constexpr int idle_max = 32;
constexpr int idle_rounds_max = 500;
constexpr int waits_max = 64;

// The current thread or the chosen one says that it waits.
void note_yield(int thread) {
  world.threads[thread].has_yielded = true;
  if (world.is_unfair) return;
  world.yielded |= bit(thread);
  world.has_passed_over = true;
}

// An execution is this long if the search starves a thread for which others poll. A real scheduler
// would run that thread in the end, so from here on chance chooses, and the search does not.
[[gnu::noinline]] int pick_by_chance() {
  note_gap(Gap::long_execution);
  world.has_passed_over = true;
  const Mask eager = world.enabled & ~world.yielded;
  const Mask open = eager != 0 ? eager : world.enabled & ~world.endless;
  return draw_from(open, world.steps);
}

// Wakes the chosen one, if it slept and nobody else did.
[[gnu::noinline]] void wake_chosen(int thread) {
  const Mask chosen = bit(thread);
  if ((world.dreaming & chosen) != 0 && (world.enabled & chosen) == 0) --world.spurious_left;
  if ((world.timed & chosen) != 0) {
    if (world.threads[thread].deadline > world.now) world.now = world.threads[thread].deadline;
    note_yield(thread);  // the next time, the others go first
  }
  world.enabled |= chosen;
  world.dreaming &= ~chosen;
  world.timed &= ~chosen;
}

// Every thread that can run has said that it waits.
[[gnu::noinline]] Mask pass_over_nobody() {
  if (world.enabled == 0) stop_lingering();
  if (world.enabled == 0) fail_deadlock();
  world.yielded = 0;
  if (++world.idle_rounds > idle_rounds_max)
    suspect_livelock("every thread that can run waits for something that nobody will do");
  return world.enabled;
}

// Counts a step, and returns who may make it. In overtime the result has no meaning.
Mask next_candidates() {
  if (is_in_overtime()) return 0;
  if (++world.steps > world.options.steps_max) [[unlikely]] {
    suspect_livelock("the execution does not end: no thread seems to make progress");
    return 0;
  }
  if (world.is_unfair) return unfair_candidates();
  const Mask eager = world.enabled & ~world.yielded;
  return eager != 0 ? eager : pass_over_nobody();
}

[[gnu::noinline]] int choose_in_overtime() {
  const int next = pick_in_overtime();
  if ((world.timed & bit(next)) != 0) wake_chosen(next);
  return next;
}

void count_switch(int next) {
  if (next == world.current) return;
  ++world.switches;
  const Mask could_go_on = world.enabled & ~world.yielded & ~world.timed;
  world.preemptions += could_go_on >> world.current & 1;
}

}  // namespace

[[gnu::cold, gnu::noinline]] void grow(Choices& choices) {
  choices.reserve(2 * choices.capacity() + 64);
}

int choose_next() {
  if (world.has_failed) go_home();  // by a check, which does not stop in the middle of things
  if (world.spinner >= 0 && keeps_spinning()) [[unlikely]] {
    if ((world.timed & bit(world.current)) != 0) wake_chosen(world.current);
    return world.current;
  }
  Mask candidates = next_candidates();
  if (is_in_overtime()) [[unlikely]]
    return choose_in_overtime();
  if (world.spurious_left > 0) candidates |= world.dreaming;
  const bool is_long = world.steps > world.options.steps_max / 2 || world.waits > waits_max;
  const int next = is_long ? pick_by_chance() : search_pick(candidates);
  if (world.is_pruned) go_home();
  if (world.is_weighed) count_switch(next);
  note_choice(world.trail.schedule, next);
  if (world.is_unfair && (world.yielded & world.enabled & bit(next)) != 0) begin_spinning(next);
  if ((bit(next) & (world.timed | world.dreaming)) != 0) wake_chosen(next);
  return next;
}

bool commute(const Operation& a, const Operation& b) {
  if (a.access == Access::none || b.access == Access::none) return true;
  if (a.is_sequential && b.is_sequential && (a.is_fence || b.is_fence)) return false;
  const auto meets = [](std::uint32_t x, std::uint32_t y) { return x != 0 && x == y; };
  const bool same = meets(a.object, b.object) || meets(a.object, b.second) ||
                    meets(a.second, b.object) || meets(a.second, b.second);
  return !same || (a.access == Access::read && b.access == Access::read);
}

void note_change() {
  ++world.changes;
  world.yielded = 0;
  world.idle_rounds = 0;
  if (!world.is_unfair) return;
  ++me().own_changes;
  world.disturbed |= ~bit(world.current);
  world.endless = 0;
}

void note_idle(Thread& thread) {
  if (++thread.idle <= idle_max) return;
  thread.idle = 0;
  note_yield(world.current);
}

void yield(const char* name, Where where) {
  if (!world.is_running) return;
  me().sleep_where = where;
  note_site(where);
  note_yield(world.current);
  point({});
  note([&] { return Event{0, name, "", 0, "", "", where, 0, 0, ""}; });
}

void sleep_until(Nanoseconds deadline, Where where) {
  if (!world.is_running || deadline <= world.now) return yield("sleep", where);
  Thread& thread = me();
  thread.deadline = deadline;
  thread.sleep_where = where;
  world.timed |= bit(world.current);
  note_site(where);
  note_yield(world.current);
  point({});
  note([&] { return Event{0, "sleep", "", 0, "", "", where, 0, 0, ""}; });
}

Nanoseconds now() noexcept { return world.now; }

void note_failure(Kind kind, std::string_view text, Where where,
                  const std::vector<std::uint32_t>& events) {
  const OutsideArena outside;
  world.has_failed = true;
  world.failure.kind = kind;
  world.failure.text.assign(text);  // a copy: the argument may lie in the arena
  world.failure.where = where;
  world.failure.events.assign(events.begin(), events.end());
  world.failure.thread = world.current;
}

void fail(Kind kind, std::string text, Where where, std::vector<std::uint32_t> events) {
  if (!world.has_failed) note_failure(kind, text, where, events);
  if (world.is_tracing) note_callers();
  world.is_running = false;  // what happens on the way home is none of the execution
  arena_pauses = 0;          // those of the fibers that are left behind
  go_home();
}

}  // namespace testkit::explore
