// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a known bug costs: each mutant is scored from its row of the kill matrix, without a build.
// `grader_tests "mutants' points*" --success` prints the figures.
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/engine/judge/score.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>

namespace grader::mutant_points_test {
namespace {

double percent_of_task(const Course& course, const Task& task,
                       const std::set<std::string>& failing) {
  RunResult run;
  TaskResult& result = run.labs.emplace_back().tasks.emplace_back();
  result.id = task.id;
  for (const Test* test : course.tests_of(task)) {
    result.tests.emplace_back().id = test->id;
    result.tests.back().verdict = failing.contains(test->id) ? Verdict::wrong : Verdict::pass;
  }
  score(course, run);
  return 100 * result.score.rounded() / result.max.rounded();
}

}  // namespace

TEST_CASE("mutants' points: the median mutant gets at most 77 % of its task") {
  const Course course = load_course(PATINA_ROOT);
  std::vector<double> percents;
  for (const Lab& lab : course.labs) {
    const nlohmann::json rows = read_matrix(matrix_file(course, lab));
    for (const auto& row : rows.items()) {
      // A grade is given without sanitizers. A mutant's id begins with that of its task.
      const auto failing = row.value().value("none", std::set<std::string>());
      const Task* const task = course.task(row.key().substr(0, row.key().find('-')));
      REQUIRE(task != nullptr);
      percents.push_back(percent_of_task(course, *task, failing));
    }
  }
  REQUIRE(percents.size() > 1000);
  std::ranges::sort(percents);
  const auto nearly_full = percents.end() - std::ranges::lower_bound(percents, 90.0);
  INFO(nearly_full << " of " << percents.size() << " mutants get 90 % or more");
  CHECK(percents[percents.size() / 2] <= 77);
}

}  // namespace grader::mutant_points_test
