// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a learner whose tests fail that their compiler is known to miscompile a line of the task.
//
// Interface: note_miscompiles(course, sanitize, run) fills in TestResult::caution. It changes no
// verdict. REQUIRES: the run is of the learner's code.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/request.hpp>
#include <grader/report/result.hpp>

namespace grader {

void note_miscompiles(const Course& course, Sanitize sanitize, RunResult& run);

}  // namespace grader
