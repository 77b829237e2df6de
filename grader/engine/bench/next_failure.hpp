// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How long `watch` takes from a save that fixes the test on screen to the next failure.
//
// Interface: time_next_failure(course, task, copy, grader) simulates a learner with two bugs. The
// bugs are the task's first two mutants of which each passes the other's first failing test,
// according to the kill matrix. Ten seconds after the whole task has been judged, a save fixes the
// bug whose failure is on screen.
//
// Invariant: the task's files are left broken, so the caller must rewrite them.
// Thread rule: as measure_waits().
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
