// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures how long `watch` takes to show the next failure, after a save that fixes the failure on
// screen.
//
// Interface: time_next_failure(course, task, copy, grader) simulates a learner with two bugs, by
// applying two of the task's mutants. The kill matrix is used to pick two that fail different
// tests: each mutant passes the first test that the other one fails. Ten seconds after the whole
// task has been judged, a save fixes the bug whose failure is on screen.
//
// Invariant: the task's files are left broken, so the caller must rewrite them.
// Thread rule: the same as for measure_waits().
#pragma once

#include <grader/engine/bench/learner_copy.hpp>

#include <filesystem>
#include <optional>

namespace grader {

// Returns seconds, or nullopt if the task has no such mutants or `watch` does not show their
// failures.
std::optional<double> time_next_failure(const Course& course, const Task& task,
                                        const LearnerCopy& copy,
                                        const std::filesystem::path& grader);

}  // namespace grader
