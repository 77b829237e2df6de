// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets a test control the clock during a timed wait. Normally, the explorer may let such a wait
// time out at any moment.
//
// Interface:
//   hold_clock_at(time)   advances the clock to `time` and stops it there. A park or a wait on a
//                         condition variable with a later deadline cannot time out
//   release_clock()       any timeout may expire again
//
// Both functions first wait until all other threads sleep, and then wake them spuriously. A
// sleep_for or a timed mutex still moves the clock.
// Thread rule: only the thread that runs the explored body calls them.
#pragma once

#include <chrono>
#include <source_location>

namespace testkit::explore {

void hold_clock_at(std::chrono::nanoseconds time,
                   std::source_location where = std::source_location::current());
void release_clock(std::source_location where = std::source_location::current());

}  // namespace testkit::explore
