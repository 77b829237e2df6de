// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Virtual time for the C library's clocks. The calendar clocks are ahead of the others by a
// constant.
//
// Interface:
//   deadline_at(clock, time)   converts to the explorer's time; Nanoseconds::max() if too far ahead
//   deadline_in(span)          the same for a time relative to now
// Thread rule: inside of an execution.
#pragma once

#include <ctime>

#include "interpose.hpp"

namespace testkit::explore {

Nanoseconds deadline_at(clockid_t clock, const timespec& time);
Nanoseconds deadline_in(const timespec& span);

}  // namespace testkit::explore
