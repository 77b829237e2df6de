// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/score.hpp>

#include <algorithm>
#include <functional>
#include <vector>

namespace grader {
namespace {

// A test of the course, with its result if the run asked for it.
struct ScoredTest {
  const Test* test = nullptr;
  TestResult* result = nullptr;

  bool has_run() const { return result != nullptr && result->verdict != Verdict::skipped; }
  bool has_failed() const { return has_run() && result->verdict != Verdict::pass; }
  // A test that needs a sanitizer is part of no ordinary grade, so nobody waits for it.
  bool is_awaited() const {
    return !has_run() && (test->modes.empty() || std::ranges::count(test->modes, "none") > 0);
  }
};

// Tests that earn their points together, or not at all.
using ScoreGroup = std::vector<ScoredTest>;

ScoreGroup scored_tests(const Course& course, TaskResult& task) {
  ScoreGroup tests;
  for (const Test* test : course.tests_of(*course.task(task.id))) {
    const auto result = std::ranges::find(task.tests, test->id, &TestResult::id);
    tests.push_back({test, result == task.tests.end() ? nullptr : &*result});
  }
  return tests;
}

std::vector<ScoreGroup> score_groups(const Task& task, const ScoreGroup& tests) {
  std::vector<ScoreGroup> groups;
  for (const ScoredTest& one : tests) {
    const auto found = std::ranges::find_if(groups, [&](const ScoreGroup& group) {
      return task.is_all_or_nothing ||
             (!task.is_project && group.front().test->rule == one.test->rule);
    });
    (found == groups.end() ? groups.emplace_back() : *found).push_back(one);
  }
  return groups;
}

template <class Wanted>
std::int64_t weight_where(const ScoreGroup& tests, Wanted wanted) {
  std::int64_t total = 0;
  for (const ScoredTest& one : tests)
    if (std::invoke(wanted, one)) total += one.test->weight;
  return total;
}

// Fills in the points of the group's results, and returns their sum. `weights` is that of all the
// task's tests.
RuleResult score_group(const Task& task, const ScoreGroup& group, std::int64_t weights) {
  const std::int64_t judged = weight_where(group, &ScoredTest::has_run);
  // Such a test leaves its share to those that ran, so the group is worth the same without it.
  const auto leaves_share = [&](const ScoredTest& one) {
    return judged > 0 && !one.has_run() &&
           (task.is_all_or_nothing || (one.test->is_hidden && one.is_awaited()));
  };
  const std::int64_t shared = judged + weight_where(group, leaves_share);
  const auto share_of = [&](const ScoredTest& one) {
    const std::int64_t own = std::int64_t{task.points} * one.test->weight;
    if (one.has_run()) return Points(own * shared, weights * judged);
    return leaves_share(one) ? Points() : Points(own, weights);
  };
  RuleResult sum;
  sum.id = group.front().test->rule;
  const auto failed = std::ranges::find_if(group, &ScoredTest::has_failed);
  if (failed != group.end()) sum.blocked_by = failed->test->id;
  sum.is_undecided = failed == group.end() && std::ranges::any_of(group, &ScoredTest::is_awaited);
  for (const ScoredTest& one : group) {
    const Points share = share_of(one);
    if (one.has_run() || one.is_awaited()) sum.worth += share;
    if (one.has_run()) sum.max += share;
    if (one.result == nullptr) continue;
    const bool passes = one.result->verdict == Verdict::pass;
    one.result->rule = one.test->rule;  // a stored result has that of its day
    one.result->max = share;
    one.result->score = passes && failed == group.end() ? share : Points();
    one.result->blocked_by = passes ? sum.blocked_by : "";
    sum.score += one.result->score;
  }
  return sum;
}

void add_group(const RuleResult& group, TaskResult& task) {
  task.score += group.score;
  task.max += group.max;
  task.worth += group.worth;
  if (group.blocked_by.empty()) task.at_most += group.worth;
  if (group.is_undecided) task.at_stake += group.worth;
  if (group.is_undecided && !group.score.is_zero()) task.is_undecided = true;
}

void score_task(const Course& course, LabResult& lab, TaskResult& task) {
  const Task& entry = *course.task(task.id);
  const ScoreGroup tests = scored_tests(course, task);
  const auto is_left_out = [](const ScoredTest& one) {
    return one.result == nullptr && !one.test->is_hidden;
  };
  const std::int64_t weights = weight_where(tests, [](const ScoredTest&) { return true; });
  task.title = entry.title;  // a stored result has those of its day
  task.is_core = entry.is_core;
  task.is_all_or_nothing = entry.is_all_or_nothing;
  task.is_partial = !entry.is_all_or_nothing && std::ranges::any_of(tests, is_left_out);
  task.is_undecided = false;
  task.score = task.max = task.worth = task.at_most = task.at_stake = {};
  task.rules.clear();
  for (const ScoreGroup& group : score_groups(entry, tests)) {
    const RuleResult sum = score_group(entry, group, weights);
    add_group(sum, task);
    if (!entry.is_project && !entry.is_all_or_nothing) task.rules.push_back(sum);
  }
  for (const TestResult& test : task.tests)
    if (test.verdict == Verdict::skipped) lab.not_judged += test.max;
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
