// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a learner whose test leaks that the task has a co_await in the braces of an initializer,
// where the compiler may cause a leak in correct code (course/syntax/awaits.hpp).
//
// Interface: note_miscompiles(course, run) fills in TestResult::caution. It changes no verdict.
// REQUIRES: the run is of the learner's code.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

namespace grader {

void note_miscompiles(const Course& course, RunResult& run);

}  // namespace grader
