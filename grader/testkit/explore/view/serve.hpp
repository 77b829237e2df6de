// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test program under ./grade step. Each explore() answers the lines on descriptor 0, with a line
// of JSON there:
//
//   view weak; abb1    the view after these moves; the words before ';' are those of choices_of()
//   trail CHOICES      what choices_of() wrote, as moves; and whether it fits, and fails
//   next               {}, and explore() returns, so that the test goes on to its next one
//
// A thread that runs for half a second without an operation ends its execution, as a crash does.
// Thread rule: one thread of the system.
#pragma once

#include "../shrink.hpp"

namespace testkit::explore {

bool is_stepped();  // has the supervisor said "follow step"?
void serve_views(const Options& options, const Program& program);

}  // namespace testkit::explore
