// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Judge mode: judges what somebody has handed in, and trusts none of it.
//
// Interface:
//   judge_submission(course, request, submission, progress)   the result of judge(), with mode
//                                                             "judge" and the submission's receipt
//   judge_submission(course, request, path, progress, limit)  takes the submission in first, and
//                                                             also names the files not judged
//   judge_own_package(course, request, path, progress)        for ./grade submit: the same result,
//                                                             from another copy, which reuses the
//                                                             learner's compiled given code
//
// A submission that is not taken in makes every test REFUSED. Each task builds on the reference, so
// that one mistake costs points once. A task that does not build there is tried on the learner's
// own files of other tasks (decision 48).
//
// REQUIRES: os::sandbox_trouble() is empty. Without a sandbox nothing is judged.
// Invariant: the course and its learner's files stay as they are. judge_submission() builds all in
// build/judge, one submission after the other; the next one finds nothing of the last but what was
// compiled from files that they have in common.
// Thread rule: as judge(); a second grader waits.
#pragma once

#include <grader/engine/judge/engine.hpp>
#include <grader/engine/submission/submission.hpp>

#include <chrono>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace grader {

struct JudgedSubmission {
  RunResult run;
  std::vector<std::string> left_out;
};

// With a limit the tasks are judged one by one. When the time is up, another thread calls
// `on_reached` with the result of stopped_at_limit(). It ends the process.
struct TimeLimit {
  int seconds = 0;  // 0: none
  std::function<void(const RunResult&)> on_reached;
};

// Completes the results so far. If a task that counts is not judged, its tests are GRADER_ERROR,
// unless the learner's tests have `hung` for half of the limit: then they stay TIMEOUT.
RunResult stopped_at_limit(const Course& course, RunResult run, int limit_s,
                           std::chrono::milliseconds hung);

RunResult judge_submission(const Course& course, const Request& request,
                           const Submission& submission, const Progress& progress);
JudgedSubmission judge_submission(const Course& course, const Request& request,
                                  const std::filesystem::path& submission, const Progress& progress,
                                  const TimeLimit& limit = {});
RunResult judge_own_package(const Course& course, const Request& request,
                            const std::filesystem::path& package, const Progress& progress);

}  // namespace grader
