// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Guards against faulty tests: a failed test costs a learner points only if the reference solution
// passes that test.
//
// Interface: check.confirm(run) throws FaultyTest if a test that fails in `run` also fails on the
// reference. The reference is judged only for tasks that have a failed test, and a pass is cached
// until the course changes. A course without solutions can't be checked.
// Thread rule: the same as for judge().
#pragma once

#include <grader/course/starters/task_files.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/engine/submission/submission.hpp>

#include <functional>
#include <stdexcept>

namespace grader {

// judge_submission(), or in a test what stands for it.
using JudgeOne = std::function<RunResult(const Request&, const Submission&)>;

class FaultyTest : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

class ReferenceCheck {
 public:
  ReferenceCheck(const Course& course, const Request& request, Fingerprints tasks,
                 const std::filesystem::path& cache, JudgeOne judge_one);
  void confirm(const RunResult& run);

 private:
  [[nodiscard]] std::string line_for(const TestResult& test) const;

  const Course& course_;
  const Request& request_;
  std::filesystem::path file_;
  JudgeOne judge_one_;
  Fingerprints tasks_;
  // A line per test that the reference passed: its id and its task's fingerprint.
  std::string passed_;
};

}  // namespace grader
