// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command that opens a failed explorer test in the stepper (docs/scheduler.md).
//
// Interface: step_command(capsule, course, columns) returns the command, or "" if the capsule is
// not from a failed explorer test. It reads only the capsule's test, verdict, tree, base, seed and
// choices. If the schedule would make the command longer than `columns`, the schedule is left out,
// and ./grade step finds it again by running the test.
// Thread rule: pure.
#pragma once

#include <grader/report/capsules/capsule.hpp>

namespace grader {

inline constexpr std::size_t step_columns_max = 120;

std::string step_command(const Capsule& capsule, const Course& course,
                         std::size_t columns = step_columns_max);

}  // namespace grader
