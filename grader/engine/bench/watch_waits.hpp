// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures how long `watch`, running in a real terminal, takes to redraw its screen after a save.
//
// Interface: measure_watch(course, task, copy, grader) times two saves: a wrong edit and a typo.
// `watch` starts on the task's first mutant that fails a plain public test (in task 2d, an explorer
// test), and shows that test. The wrong edit saves the mutant again, with a new comment. The typo
// is a line that does not compile, inserted where the mutant differs from the solution.
//
// After a save, `watch` runs only the test on screen (the preview), and then the whole task. Each
// timed save comes one second after a preview, so the time includes cancelling the run of the whole
// task.
//
// Invariant: a screen that lacks the expected verdict gives an error and no figure. The task's file
// is left broken, so the caller must rewrite it.
// Thread rule: the same as for measure_waits().
#pragma once

#include <grader/engine/bench/learner_copy.hpp>

#include <filesystem>
#include <optional>
#include <string>

namespace grader {

struct WatchWaits {
  std::string test;
  std::string mutant;
  double wrong_edit_s = 0;
  double typo_s = 0;
  std::string error;                          // if not empty, the figures mean nothing
  std::optional<double> next_failure_s = {};  // next_failure.hpp
  std::optional<double> next_stub_s = {};     // next_stub.hpp
};

// Returns nullopt if the task has no such mutant, for example in a handout.
std::optional<WatchWaits> measure_watch(const Course& course, const Task& task,
                                        const LearnerCopy& copy,
                                        const std::filesystem::path& grader);

}  // namespace grader
