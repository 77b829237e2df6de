// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures how long `watch` takes to show the next stub, after a save that ends a step of the
// task's page.
//
// Interface: time_next_stub(course, task, copy, grader) simulates a learner who begins with the
// starter and the reference's helpers, and writes each function whose stub `watch` shows. That
// finds the functions of each step. Of the steps that end at a further stub, the one with the most
// tests is then taken back. Ten seconds after the whole task has been judged, one save writes it
// again.
//
// Invariants: a preview counts only if the run of the whole task then shows the same stub. The
// task's files are left unfinished, so the caller must rewrite them.
// Thread rule: the same as for measure_waits().
#pragma once

#include <grader/engine/bench/learner_copy.hpp>

#include <filesystem>
#include <optional>

namespace grader {

// Returns seconds, or nullopt if no step of the task ends at a stub.
std::optional<double> time_next_stub(const Course& course, const Task& task,
                                     const LearnerCopy& copy, const std::filesystem::path& grader);

}  // namespace grader
