// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The test program's side of ./grade step. Each explore() reads request lines from file descriptor
// 0, and answers each with a line of JSON on the same descriptor:
//
//   view weak; abb1    answers with the view after the moves "abb1". The text before ';' is the
//                      mode, such as the memory model, in the format of choices_of()
//   trail CHOICES      converts the output of choices_of() to moves, and says whether they fit the
//                      program and whether they lead to a failure
//   next               answers {}; explore() then returns, and the test goes on to its next
//                      explore()
//
// If a thread runs for half a second without reaching an operation that the explorer schedules, a
// watchdog ends the execution with a failure.
// Thread rule: one OS thread.
#pragma once

#include "../shrink.hpp"

namespace testkit::explore {

bool is_stepped();  // true iff the grader has sent "follow step"
void serve_views(const Options& options, const Program& program);

}  // namespace testkit::explore
