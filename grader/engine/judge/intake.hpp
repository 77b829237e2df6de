// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 1, intake: which of the learner's files take part.
//
// Interface: take_in(course, run) lists the files that the learner has added to src/ and that a
// build reads, and throws UsageError if one that a task needs is gone. A project gets its starter.
// Thread rule: the main thread alone.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

namespace grader {

void take_in(const Course& course, RunResult& run);

}  // namespace grader
