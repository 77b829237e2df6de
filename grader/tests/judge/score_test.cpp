// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A rule earns the points of its tests only if all of them pass, and every report says so.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/tally.hpp>
#include <grader/tests/support/sample_run.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader::score_test {
namespace {

// Task 1a has 40 points: 10 for 1a.01, and 30 for a rule that 1a.02 and the hidden 1a.h01 check.
Course weighted_course() {
  load_catalogue(PATINA_ROOT);
  Course course = tests::sample_course();
  course.labs[0].tests[1].weight = 2;
  return course;
}

// `letters` has one letter for each test of 1a: Pass, Wrong, Todo, Skipped, or - if not asked for.
RunResult scored(const Course& course, std::string_view letters) {
  RunResult run = tests::passing_run();
  run.labs[0].tasks.resize(1);
  std::vector<TestResult>& results = run.labs[0].tasks[0].tests;
  for (std::size_t i = 0; i < letters.size(); ++i) {
    if (letters[i] == 'W') results[i].verdict = Verdict::wrong;
    if (letters[i] == 'T') results[i].verdict = Verdict::not_implemented;
    if (letters[i] == 'S') results[i].verdict = Verdict::skipped;
    if (letters[i] == 'S') results[i].message = say("engine.skipped-absent");
    if (letters[i] == '-') results[i].id.clear();
  }
  std::erase_if(results, [](const TestResult& test) { return test.id.empty(); });
  score(course, run);
  return run;
}

TaskResult task_after(const Course& course, std::string_view letters) {
  return scored(course, letters).labs[0].tasks[0];
}

// The text report, with single spaces.
std::string report_after(const Course& course, std::string_view letters) {
  std::string text = text_report(scored(course, letters), course, {});
  const auto are_spaces = [](char left, char right) { return left == ' ' && right == ' '; };
  text.erase(std::unique(text.begin(), text.end(), are_spaces), text.end());
  return text;
}

}  // namespace

TEST_CASE("score: a rule earns its points only if all its tests pass, hidden ones included") {
  const Course course = weighted_course();
  CHECK(task_after(course, "PPP").score.text() == "40");
  CHECK(task_after(course, "WPP").score.text() == "30");
  CHECK(task_after(course, "PWP").score.text() == "10");
  CHECK(task_after(course, "PTP").score.text() == "10");
  const TaskResult task = task_after(course, "PPW");
  CHECK(task.score.text() == "10");
  CHECK(task.max.text() == "40");
  CHECK(task.tests[0].blocked_by.empty());
  CHECK(task.tests[1].score.is_zero());
  CHECK(task.tests[1].max.text() == "20");
  CHECK(task.tests[1].blocked_by == "1a.h01");
  CHECK(task.tests[2].blocked_by.empty());
}

TEST_CASE("score: a rule that two tasks check is scored in each task alone") {
  Course course = weighted_course();
  course.labs[0].tests[3].rule = "own.box-value";
  RunResult run = tests::passing_run();
  run.labs[0].tasks[1].tests[0].verdict = Verdict::wrong;
  score(course, run);
  CHECK(run.labs[0].tasks[0].score.text() == "40");
}

TEST_CASE("score: a private test belongs to the rule of the test that it is like") {
  Course course = weighted_course();
  Syllabus syllabus;
  syllabus.tests = {{"1a.p01", "1a.01", 1, "", ""}};
  add_private_tests(course, syllabus);
  RunResult run = scored(course, "PPP");
  TaskResult& task = run.labs[0].tasks[0];
  task.tests.emplace_back().id = "1a.p01";
  task.tests.back().verdict = Verdict::crash;
  score(course, run);
  CHECK(task.score.text() == "24");
  CHECK(task.tests[0].blocked_by == "1a.p01");
}

TEST_CASE("score: in a project each test earns its own points") {
  Course course = weighted_course();
  course.labs[0].tasks[0].is_project = true;
  const TaskResult task = task_after(course, "PPW");
  CHECK(task.score.text() == "30");
  CHECK(task.rules.empty());
  CHECK_FALSE(task_after(course, "PPS").is_undecided);
  CHECK(task_after(course, "PPS").at_stake.text() == "10");
}

TEST_CASE("score: all or nothing holds for every rule, and in a project too") {
  Course course = weighted_course();
  course.labs[0].tasks[0].is_all_or_nothing = true;
  course.labs[0].tasks[0].is_project = GENERATE(false, true);
  CHECK(points_text(task_after(course, "PPP")) == "40/40");
  CHECK(points_text(task_after(course, "PPS")) == "40 or 0");
  CHECK(points_text(task_after(course, "P--")) == "40 or 0");
  const TaskResult task = task_after(course, "PPW");
  CHECK(points_text(task) == "0/40");
  CHECK(has(why_no_points(task, task.tests[0]), "1a.h01 does not pass and the task is all or"));
}

TEST_CASE("score: skipped and dropped tests block nothing") {
  Course course = weighted_course();
  const RunResult skipped = scored(course, "PPS");
  CHECK(skipped.labs[0].score.text() == "40");
  CHECK(skipped.labs[0].tasks[0].tests[1].max.text() == "30");
  CHECK(skipped.labs[0].not_judged.is_zero());
  CHECK(scored(course, "PSP").labs[0].score.text() == "20");
  CHECK(scored(course, "PSP").labs[0].not_judged.text() == "20");
  CHECK(skipped.labs[0].tasks[0].is_undecided);

  RunResult run = scored(course, "PPW");
  TaskResult& task = run.labs[0].tasks[0];
  std::erase_if(course.labs[0].tests, [](const Test& test) { return test.id == "1a.h01"; });
  task.tests.pop_back();
  score(course, run);
  CHECK(task.score.text() == "40");
  CHECK_FALSE(task.is_undecided);
  CHECK(task.tests[1].blocked_by.empty());
}

TEST_CASE("score: the rules are the course's, whatever a stored result says") {
  const Course course = weighted_course();
  RunResult run = scored(course, "PWP");
  for (TestResult& test : run.labs[0].tasks[0].tests) test.rule = "own.before-it-was-split";
  score(course, run);
  CHECK(run.labs[0].score.text() == "10");
  CHECK(run.labs[0].tasks[0].tests[0].rule == "own.box-value");
}

TEST_CASE("score: the report shows the points by rule, and which test took them") {
  const std::string report = report_after(weighted_course(), "PPW");
  CHECK(has(report, "owner 2/2 0/1 10/40\n own.box-value 1/1 10/10\n"));
  CHECK(has(report, " own.no-use-after-move: 1a.h01 does not pass 1/1 0/1 0/30\n"));
  CHECK(has(report, "01 Ownership 10/40 points for 1a\n"));
  CHECK_FALSE(has(report_after(weighted_course(), "PPP"), "own.box-value"));
  CHECK_FALSE(has(report_after(weighted_course(), "TTT"), "own.box-value"));
}

TEST_CASE("score: without the hidden tests, the report says which points they can take away") {
  const Course course = weighted_course();
  for (const char* letters : {"PPS", "PP-"}) {  // a handout; submit and --public-only
    const std::string report = report_after(course, letters);
    CHECK(has(report, "01 Ownership at most 40/40 points for 1a\n"));
    CHECK(has(report, "hidden tests did not run here. They can still take away 30 points of 1a."));
    CHECK(has(report, " own.no-use-after-move 1/1 0/0 (of 1) 30 or 0\n"));
  }
  const std::string lost = report_after(course, "PWS");
  CHECK(has(lost, "01 Ownership 10/40 points for 1a\n"));
  CHECK_FALSE(has(lost, "take away"));
}

TEST_CASE("score: a run of some of a task's tests shows no points") {
  for (const char* letters : {"-P-", "W--", "--P"}) {
    const std::string report = report_after(weighted_course(), letters);
    CHECK(has(report, "01 Ownership for the points, run all tests: ./grade run 1a\n"));
    CHECK_FALSE(has(report, "/40"));
    CHECK_FALSE(has(report, "take away"));
  }
}

TEST_CASE("score: each format names the test that took a passing test's points") {
  const Course course = weighted_course();
  const RunResult run = scored(course, "PPW");
  const auto task = nlohmann::json::parse(json_report(run))["labs"][0]["tasks"][0];
  CHECK(task["tests"][1]["blocked_by"] == "1a.h01");
  CHECK(task["rules"][1]["blocked_by"] == "1a.h01");
  CHECK(task["rules"][1]["max"] == 30);
  const auto gradescope = nlohmann::json::parse(gradescope_report(run, course));
  const std::string why = "earns no points, because 1a.h01 does not pass";
  CHECK(gradescope["score"] == 10);
  CHECK(gradescope["tests"][1]["score"] == 0);
  CHECK(gradescope["tests"][1]["max_score"] == 20);
  CHECK(has(gradescope["tests"][1]["output"].get<std::string>(), why));
  CHECK(has(junit_report(run, course), why));
  CHECK(has(github_report(run, course), "Points 10/40"));
  CHECK(has(github_report(run, course), "1a.h01 does not pass | 1/1 | 0/1 | 0/30 |"));
  CHECK(has(autolab_report(run, course), R"({"scores":{"1a":10.0}})"));
}

}  // namespace grader::score_test
