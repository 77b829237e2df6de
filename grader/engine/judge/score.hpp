// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 7, score: exact fractions of points, from verdicts and weights.
//
// A task's points are shared among its tests by weight, but a rule earns the points of its tests
// in a task only if all of them pass (docs/decisions/0098). In a project each test earns its own.
// A task that is all or nothing has all of its points or none, however few of its tests were run.
// A test that was skipped, was not asked for, or is not in `course` blocks nothing. If it is a
// hidden one, the tests of its rule that ran share its points.
//
// A lab's score is the sum over its core tasks, its bonus that over its stretch tasks; tests that
// this mode does not judge are counted apart. Nothing is rounded here (Points::rounded does it,
// once). Of `run`, only the ids and the verdicts are read, so a stored run can be scored again.
// Thread rule: pure.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

namespace grader {

void score(const Course& course, RunResult& run);

// 0 all passed, 1 some failed, 3 nothing could be built, 70 a fault of the grader.
int exit_code_for(const Course& course, const RunResult& run);

}  // namespace grader
