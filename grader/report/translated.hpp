// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Results and capsules are created and stored in English. These functions return translated copies
// for display.
// Invariant: code, values and what a program has printed stay as they are.
// Thread rule: pure, except that the message catalogue is read.
#pragma once

#include <grader/course/translation.hpp>
#include <grader/report/capsules/capsule.hpp>
#include <grader/report/result.hpp>

namespace grader {

RunResult translated(RunResult run);
Capsule translated(Capsule capsule);

}  // namespace grader
