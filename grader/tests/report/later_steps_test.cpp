// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/tests/support/sample_run.hpp>

#include <catch2/catch.hpp>

using namespace grader;

TEST_CASE("text: the steps and objects after the failing step are only counted") {
  RunResult run = tests::failing_run();
  TestResult& test = run.labs[0].tasks[0].tests[1];
  test.life.clear();
  for (int i = 4; i <= 40; ++i) {
    test.failure->steps.push_back({i, "step number " + std::to_string(i), 0});
    test.life.push_back({i, "make", "other." + std::to_string(i), "", ""});
  }
  test.failure->failing_step = 5;
  load_catalogue(PATINA_ROOT);
  const std::string text = text_report(run, tests::sample_course(), {});
  CHECK(has(text, "other.5 "));
  CHECK_FALSE(has(text, "other.6"));
  CHECK_FALSE(has(text, "step number 6"));
  CHECK(text.find("35 lines left out") < text.rfind("35 lines left out"));
}

TEST_CASE("text: a single step is shown, since a note that it was left out is no shorter") {
  RunResult run = tests::failing_run();
  Failure& failure = *run.labs[0].tasks[0].tests[1].failure;
  load_catalogue(PATINA_ROOT);
  for (int i = 4; i <= 60; ++i) {
    failure.steps.push_back({i, "step number " + std::to_string(i), 0});
    failure.failing_step = i;
    CHECK_FALSE(has(text_report(run, tests::sample_course(), {}), " 1 lines left out"));
  }
}
