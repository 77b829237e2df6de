// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A failing test of lab 03 prints a command that steps through its run. The test program does not
// know which tree (labs or solutions) it was built from, so the grader adds that to the command.
#pragma once

#include <grader/report/result.hpp>

namespace grader {

// Makes each `./grade play 03 step` in the results run the same code as `run` did.
void complete_step_commands(RunResult& run);

}  // namespace grader
