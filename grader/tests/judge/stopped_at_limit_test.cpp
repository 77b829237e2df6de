// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Whose fault is it if the time for a whole submission runs out?
#include <grader/course/catalogue.hpp>
#include <grader/course/selection.hpp>
#include <grader/engine/judge/judge_submission.hpp>

#include <catch2/catch.hpp>

namespace grader::stopped_at_limit_test {
namespace {

// The exit code at a limit of 100 s, if all of these tasks but `unjudged` have passed.
int exit_at_limit(const std::vector<std::string>& tasks, const std::string& unjudged, int hung_s) {
  load_catalogue(PATINA_ROOT);
  const Course course = load_course(PATINA_ROOT);
  Request request;
  request.tests = select(course, tasks, false);
  request.refusal = say("intake.not-reached");  // makes a result without running anything
  RunResult run = judge(course, request, {});
  for (TaskResult& task : run.labs.front().tasks)
    for (TestResult& test : task.tests)
      test.verdict = task.id == unjudged ? Verdict::timeout : Verdict::pass;
  return stopped_at_limit(course, run, 100, std::chrono::seconds(hung_s)).exit;
}

}  // namespace

TEST_CASE("out of time: a task that counts and is not judged is a fault of the grader") {
  CHECK(exit_at_limit({"1a", "1b"}, "1b", 0) == 70);
  CHECK(exit_at_limit({"1a", "1b"}, "1b", 49) == 70);
  CHECK(exit_at_limit({"1h"}, "1h", 0) == 70);
}

TEST_CASE("out of time: the report stands if the learner's tests hung, or only a bonus is lost") {
  CHECK(exit_at_limit({"1a", "1b"}, "1b", 50) == 1);
  CHECK(exit_at_limit({"1a", "1h"}, "1h", 0) == 1);
}

}  // namespace grader::stopped_at_limit_test
