// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Virtual time for the C library's clocks. The wall clocks, such as CLOCK_REALTIME, begin on 1
// January 2024, and the other clocks at 0. All advance together.
//
// Interface:
//   deadline_at(clock, time)   converts to the explorer's time; Nanoseconds::max() if too far ahead
//   deadline_in(span)          the same for a time relative to now
// Thread rule: call these functions only from an explored thread, during an execution.
#pragma once

#include <ctime>

#include "interpose.hpp"

namespace testkit::explore {

Nanoseconds deadline_at(clockid_t clock, const timespec& time);
Nanoseconds deadline_in(const timespec& span);

}  // namespace testkit::explore
