// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How long `watch` takes from a save that fixes the test on screen to the next failure.
//
// Interface: time_next_failure(course, task, copy, grader). The learner has made two mistakes: the
// task's first two mutants that each pass the other's first failing test, as the kill matrix says.
// Ten seconds after the whole task is judged, a save removes the one on screen.
//
// Invariant: the task's files stay broken, so the caller writes them again.
// Thread rule: as measure_waits().
#pragma once

#include <grader/engine/bench/learner_copy.hpp>

#include <filesystem>
#include <optional>

namespace grader {

// In seconds. Nothing if the task has no such mutants, or the screens do not show their failures.
std::optional<double> time_next_failure(const Course& course, const Task& task,
                                        const LearnerCopy& copy,
                                        const std::filesystem::path& grader);

}  // namespace grader
