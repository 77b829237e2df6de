// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Ends a test soon after its first failed check, so that a failing run is as quick as a passing
// one (decision 0071).
//
// The test does not end at once, because the next few lines often explain the failure: they reach
// a stub, fail one of the learner's assertions, or touch freed memory. All limits are counts, so a
// replay ends at the same place.
//
// Thread rule: the runner calls allow_early_end() before the test. Any thread may call the others.
#pragma once

namespace testkit::detail {

// Turns on early ends. They are off by default, because a test program that is started by hand runs
// many tests in one process.
void allow_early_end();

// count_failure() counts a failed check, and ends the process if too many checks have failed.
// count_step() counts a step of the test, and ends the process if too many steps have followed the
// first failure.
void count_failure();  // call it after the failure's record has been sent
void count_step();

// Ends the process at once if the test has already failed. It is called before a test starts
// another search or simulation, which could only find a second failure that no report shows.
void end_if_failed();

}  // namespace testkit::detail
