// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A known mistake is named only to a learner whose tests fail as that mistake's do.
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/tests/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

std::string misconception_where(const std::string& signs, const std::string& failed_check) {
  const CourseFixture fixture;
  fixture.folder.write("grader/mutants/01-ownership/matrix.json",
                       R"({"format": 1, "mutants": {"1a-one": {"none": ["1a.01"])" + signs + "}}}");
  const Course course = fixture.load();
  RunResult run;
  run.labs.emplace_back().id = "01";
  TaskResult& task = run.labs[0].tasks.emplace_back();
  task.id = "1a";
  for (const Test& test : course.labs[0].tests) {
    task.tests.emplace_back().id = test.id;
    task.tests.back().verdict = Verdict::pass;
  }
  task.tests[0].verdict = Verdict::wrong;
  task.tests[0].failure.emplace().expression = failed_check;
  name_misconceptions(course, run);
  return task.tests[0].misconception;
}

}  // namespace

TEST_CASE("misconception: named where the same tests fail at the same checks") {
  const std::string signs = R"x(, "signs": {"1a.01": "WRONG death.asserted()"})x";
  CHECK(misconception_where(signs, "death.asserted()").find("It leaks.") != std::string::npos);
  CHECK(misconception_where(signs, "death.line == line_of_move").empty());
}

TEST_CASE("misconception: where nobody knows how the mistake fails, the tests alone decide") {
  CHECK_FALSE(misconception_where("", "anything").empty());
}
