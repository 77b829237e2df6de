// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scheduling points.
//
// Interface:
//   choose(operation)  lets the search choose who goes next; the caller awaits its turn
//   choose()           the same for a thread that may not be enabled, about which all is said
//   point(operation)   choose(operation), and awaits the turn
//   block()            choose(), and awaits the turn
//
// A new thread runs up to its first point, and then lets its maker go on.
// All are inline for the reason that testkit/explore/turn.hpp gives.
// Thread rule: one thread of the system.
#pragma once

#include "fibers.hpp"
#include "spinning.hpp"
#include "trace.hpp"

namespace testkit::explore {

int choose_next();
void note_idle(Thread& thread);  // it has done a step, and nothing has changed since the one before

inline void note_site(Where where) {
  if (world.is_unfair && where.line() != 0) me().site = where.line();
}

[[gnu::always_inline]] inline Turn choose() {
  Thread& thread = me();
  const bool is_starting = thread.is_starting;
  thread.is_starting = false;
  if (world.is_tracing && !is_deep_in_spin()) [[unlikely]]
    note_callers();
  const int next = is_starting ? thread.spawner : choose_next();
  return next != world.current ? turn_to(next) : Turn{};
}

[[gnu::always_inline]] inline Turn choose(const Operation& operation) {
  Thread& thread = me();
  thread.pending = operation;
  if (world.is_unfair) [[unlikely]] {
    note_step(thread);
  } else if (!thread.is_starting) {
    if (thread.change_seen == world.changes) {
      note_idle(thread);
    } else {
      thread.change_seen = world.changes;
      thread.idle = 0;
    }
  }
  return choose();
}

[[gnu::always_inline]] inline void block() { await_turn(choose()); }
[[gnu::always_inline]] inline void point(const Operation& operation) {
  await_turn(choose(operation));
}

}  // namespace testkit::explore
