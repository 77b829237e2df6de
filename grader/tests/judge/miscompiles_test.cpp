// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// If the learner's code has a co_await inside braces, the report of a leak names that line first.
#include <grader/course/syntax/awaits.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/miscompiles.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

namespace grader::miscompiles_test {
namespace {

using Lines = std::vector<unsigned>;

// The body begins at line 2.
Lines found_in(const std::string& body) {
  return awaits_in_braces("Task<> work() {\n" + body + "\n}\n");
}

std::string report_with(const std::string& code, Verdict verdict) {
  const CourseFixture fixture;
  fixture.folder.write("labs/01-ownership/src/box.hpp", "\n" + code + "\n");
  const Course course = fixture.load();
  RunResult run;
  run.labs.emplace_back().id = "01";
  TaskResult& task = run.labs[0].tasks.emplace_back();
  task.id = "1a";
  TestResult& test = task.tests.emplace_back();
  test.id = "1a.01";
  test.task = "1a";
  test.verdict = verdict;
  test.message = "It failed.";
  note_miscompiles(course, run);
  ReportOptions options;
  options.is_plain = true;
  return text_report(run, course, options);
}

}  // namespace

TEST_CASE("miscompiles: a co_await in an initializer's braces is found, and none in a block's") {
  CHECK(found_in("Beat beat{key, start, co_await ttl()};") == Lines{2});
  CHECK(found_in("Beat beat = {\n  {key},\n  1 + twice(co_await ttl())};") == Lines{4});
  CHECK(found_in("co_return Beat{.key = key, .ttl = co_await(ttl())};") == Lines{2});
  CHECK(found_in("if (late) { co_await ttl(); }").empty());
  CHECK(found_in("Job job{[]() -> Task<> { co_await ttl(); }};").empty());
  CHECK(found_in("// Beat beat{co_await ttl()};\nsay(\"{co_await ttl()}\");").empty());
}

TEST_CASE("miscompiles: the line is named before a leak, and before no other failure") {
  const std::string code = "Beat beat{key, co_await ttl()};";
  const std::string place = "labs/01-ownership/src/box.hpp:2";
  const std::string report = report_with(code, Verdict::leak);
  REQUIRE(has(report, "It failed."));
  CHECK(report.find(place) < report.find("It failed."));
  CHECK_FALSE(has(report_with(code, Verdict::crash), place));
  CHECK_FALSE(has(report_with("co_await ask(Beat{key});", Verdict::leak), place));
}

}  // namespace grader::miscompiles_test
