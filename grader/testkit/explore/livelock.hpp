// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Detects livelocks. An endless execution proves a livelock only if its schedule was fair.
//
// The search may starve a thread, or stop a spinning thread while that thread holds a lock that
// others need. An execution that reaches a limit is therefore only suspect. It goes into
// *overtime*: up to Options::steps_max further steps under a fair random scheduler, in which every
// load sees the newest store. If it does not end then either, it is a livelock.
//
// Interface:
//   suspect_livelock(why)   begins the overtime; fails at once if overtime.is_skipped
//   is_in_overtime()
//   pick_in_overtime()      the thread that makes the next step; fails when the overtime is over
// Invariant: overtime is deterministic, and adds nothing to the trail (the recorded choices of the
// execution). The report of a livelock ends where the overtime began.
// Thread rule: one OS thread.
#pragma once

#include "world.hpp"

namespace testkit::explore {

struct Overtime {
  const char* suspicion = nullptr;  // why the overtime began; null until then
  std::uint32_t steps = 0;
  // If true, the next execution gets no overtime: a suspected livelock fails it at once.
  bool is_skipped = false;
};
inline Overtime overtime;

void suspect_livelock(const char* why);
inline bool is_in_overtime() { return overtime.suspicion != nullptr; }
int pick_in_overtime();

}  // namespace testkit::explore
