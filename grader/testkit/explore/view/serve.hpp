// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The test program's side of ./grade step. Each explore() reads request lines from file descriptor
// 0, and answers each with a line of JSON on the same descriptor:
//
//   view weak; abb1    the view after these moves; the words before ';' are those of choices_of()
//   trail CHOICES      converts the output of choices_of() to moves, and says whether they fit the
//                      program and whether they lead to a failure
//   next               answers {}; explore() then returns, and the test goes on to its next
//                      explore()
//
// A thread that runs for half a second without an operation ends its execution, as a crash does.
// Thread rule: one OS thread.
#pragma once

#include "../shrink.hpp"

namespace testkit::explore {

bool is_stepped();  // true iff the grader has sent "follow step"
void serve_views(const Options& options, const Program& program);

}  // namespace testkit::explore
