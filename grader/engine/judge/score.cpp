// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/score.hpp>

#include <algorithm>

namespace grader {
namespace {

int weight_of(const Course& course, const Task& task) {
  int total = 0;
  for (const Test* test : course.tests_of(task)) total += test->weight;
  return total;
}

// Of the tests that gave a verdict.
int judged_weight(const Course& course, const TaskResult& task) {
  int total = 0;
  for (const TestResult& test : task.tests)
    if (test.verdict != Verdict::skipped) total += course.test(test.id)->weight;
  return total;
}

// A test that needs a sanitizer is part of no ordinary grade.
bool has_unjudged_test(const Course& course, const TaskResult& task) {
  return std::ranges::any_of(course.tests_of(*course.task(task.id)), [&](const Test* test) {
    const auto result = std::ranges::find(task.tests, test->id, &TestResult::id);
    return (test->modes.empty() || std::ranges::count(test->modes, "none") > 0) &&
           (result == task.tests.end() || result->verdict == Verdict::skipped);
  });
}

void score_task(const Course& course, LabResult& lab, TaskResult& task) {
  const Task& entry = *course.task(task.id);
  const auto has_failed = [](const TestResult& test) {
    return test.verdict != Verdict::pass && test.verdict != Verdict::skipped;
  };
  const bool is_indivisible = entry.is_all_or_nothing && judged_weight(course, task) > 0;
  const bool is_forfeit = is_indivisible && std::ranges::any_of(task.tests, has_failed);
  const int weights = is_indivisible ? judged_weight(course, task) : weight_of(course, entry);
  task.title = entry.title;  // a stored result has those of its day
  task.is_core = entry.is_core;
  task.is_undecided = is_indivisible && !is_forfeit && has_unjudged_test(course, task);
  task.score = task.max = {};
  for (TestResult& test : task.tests) {
    const bool has_share = !is_indivisible || test.verdict != Verdict::skipped;
    const int weight = has_share ? course.test(test.id)->weight : 0;
    test.max = Points(static_cast<std::int64_t>(entry.points) * weight, weights);
    test.score = test.verdict == Verdict::pass && !is_forfeit ? test.max : Points();
    if (test.verdict == Verdict::skipped) {
      lab.not_judged += test.max;
      continue;
    }
    task.max += test.max;
    task.score += test.score;
  }
  (task.is_core ? lab.score : lab.bonus) += task.score;
  (task.is_core ? lab.max : lab.bonus_max) += task.max;
}

// A lab that was complete before it had projects still passes as a whole.
bool is_project_left_out(const Course& course, const LabResult& lab, const TaskResult& task) {
  const auto is_undone = [](const TestResult& test) {
    return test.verdict == Verdict::not_implemented;
  };
  return course.task(task.id)->is_project && !course.task(task.id)->is_core &&
         std::ranges::all_of(task.tests, is_undone) &&
         lab.tasks.size() == course.lab(lab.id)->tasks.size();
}

}  // namespace

void score(const Course& course, RunResult& run) {
  for (LabResult& lab : run.labs) {
    lab.score = lab.max = lab.bonus = lab.bonus_max = lab.not_judged = {};
    for (TaskResult& task : lab.tasks) score_task(course, lab, task);
  }
}

int exit_code_for(const Course& course, const RunResult& run) {
  bool is_all_passed = true;
  bool is_nothing_built = true;
  bool is_refused = false;
  for (const LabResult& lab : run.labs) {
    for (const TaskResult& task : lab.tasks) {
      if (is_project_left_out(course, lab, task)) continue;
      for (const TestResult& test : task.tests) {
        if (test.verdict == Verdict::grader_error) return 70;
        if (test.verdict == Verdict::skipped) continue;
        is_all_passed = is_all_passed && test.verdict == Verdict::pass;
        is_refused = is_refused || test.verdict == Verdict::refused;
        is_nothing_built = is_nothing_built &&
                           (test.verdict == Verdict::build || test.verdict == Verdict::refused);
      }
    }
  }
  if (is_all_passed) return 0;
  if (!is_nothing_built) return 1;
  return is_refused ? 4 : 3;
}

}  // namespace grader
