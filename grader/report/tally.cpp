// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// The points of the tasks that were added, counting the tests that did not run.
struct TaskSum {
  Points at_most;
  Points worth;
  bool is_at_stake = false;
  std::vector<std::string> ids;

  void add(const TaskResult& task) {
    at_most += task.at_most;
    worth += task.worth;
    is_at_stake = is_at_stake || !task.at_stake.is_zero();
    ids.push_back(task.id);
  }

  std::string text() const {
    const std::string ratio = at_most.text() + "/" + worth.text();
    return is_at_stake ? say("syllabus.at-most", ratio) : ratio;
  }
};

bool has_other_core_tasks(const Course& course, const LabResult& lab, std::size_t counted) {
  const Lab* const entry = course.lab(lab.id);
  // With a teacher's assignments, the total of a lab is nobody's grade.
  if (entry == nullptr || !course.syllabus.assignments.empty()) return false;
  return counted < static_cast<std::size_t>(std::ranges::count(entry->tasks, true, &Task::is_core));
}

}  // namespace

Count count(const Course& course, const TaskResult& task, Visibility visibility,
            std::string_view rule) {
  const auto is_asked = [&](const std::string& id) { return rule.empty() || id == rule; };
  Count count;
  for (const TestResult& test : task.tests) {
    if (test.visibility != visibility || test.verdict == Verdict::skipped) continue;
    if (!is_asked(test.rule)) continue;
    ++count.judged;
    if (test.verdict == Verdict::pass) ++count.passed;
  }
  const Task* const entry = course.task(task.id);
  if (entry == nullptr) return count;
  for (const Test* test : course.tests_of(*entry))
    if (test->is_hidden == (visibility == Visibility::hidden) && is_asked(test->rule)) ++count.all;
  return count;
}

Verdict verdict_of(const TaskResult& task) {
  const auto any = [&](auto wanted) {
    return std::any_of(task.tests.begin(), task.tests.end(),
                       [&](const TestResult& test) { return wanted(test.verdict); });
  };
  const auto is = [](Verdict verdict) { return [verdict](Verdict v) { return v == verdict; }; };
  if (any(is_red)) return Verdict::wrong;
  if (any(is(Verdict::grader_error))) return Verdict::grader_error;
  if (any(is(Verdict::not_implemented))) return Verdict::not_implemented;
  return any(is(Verdict::pass)) ? Verdict::pass : Verdict::skipped;
}

// Where all tests have passed or none has, the task's own row says everything.
bool shows_rules(const TaskResult& task, bool wants_all) {
  if (task.is_partial || task.worth.is_zero()) return false;
  const bool has_pass = std::ranges::count(task.tests, Verdict::pass, &TestResult::verdict) > 0;
  return wants_all || (has_pass && (task.score != task.worth || task.is_undecided));
}

std::string rule_text(const RuleResult& rule) {
  return rule.blocked_by.empty() ? rule.id : say("report.rule-blocked", rule.id, rule.blocked_by);
}

std::string points_text(const RuleResult& rule) {
  if (rule.is_undecided) return say("syllabus.all-or-zero", rule.worth.text());
  return rule.score.text() + "/" + rule.worth.text();
}

std::string points_text(const TaskResult& task) {
  if (task.is_partial) return "-";
  if (task.is_all_or_nothing && task.is_undecided)
    return say("syllabus.all-or-zero", task.worth.text());
  TaskSum sum;
  sum.add(task);
  return sum.text();
}

std::string points_text(const Course& course, const LabResult& lab) {
  TaskSum core;
  TaskSum bonus;
  std::vector<std::string> partial;
  for (const TaskResult& task : lab.tasks) {
    if (task.is_partial)
      partial.push_back(task.id);
    else
      (task.is_core ? core : bonus).add(task);
  }
  std::vector<std::string> parts;
  if (!core.ids.empty()) {
    const bool is_part = !partial.empty() || has_other_core_tasks(course, lab, core.ids.size());
    const std::string tasks = fmt::format("{}", fmt::join(core.ids, ", "));
    parts.push_back(is_part ? say("report.part-of-lab", core.text(), tasks) : core.text());
  }
  if (!bonus.worth.is_zero()) parts.push_back(say("report.bonus", bonus.text()));
  if (!partial.empty())
    parts.push_back(say("report.part-of-task", fmt::format("{}", fmt::join(partial, " "))));
  return fmt::format("{}", fmt::join(parts, "  "));
}

std::vector<std::string> undecided_notes(const LabResult& lab) {
  const auto is_skipped_public = [](const TestResult& test) {
    return test.verdict == Verdict::skipped && test.visibility == Visibility::open;
  };
  std::vector<std::string> notes;
  std::vector<std::string> stakes;
  bool are_all_hidden = true;
  for (const TaskResult& task : lab.tasks) {
    if (task.is_partial || task.at_stake.is_zero()) continue;
    if (task.is_all_or_nothing) {
      notes.push_back(say("syllabus.undecided", task.id, task.worth.text()));
      continue;
    }
    stakes.push_back(say("report.at-stake-of-task", task.at_stake.text(), task.id));
    are_all_hidden = are_all_hidden && std::ranges::none_of(task.tests, is_skipped_public);
  }
  if (!stakes.empty())
    notes.push_back(say(are_all_hidden ? "report.at-stake-hidden" : "report.at-stake",
                        fmt::format("{}", fmt::join(stakes, ", "))));
  return notes;
}

std::string why_no_points(const TaskResult& task, const TestResult& test) {
  if (test.blocked_by.empty()) return "";
  return task.is_all_or_nothing ? say("report.blocked-task", test.blocked_by)
                                : say("report.blocked-rule", test.blocked_by, test.rule);
}

std::vector<const TestResult*> tests_of(const RunResult& run) {
  std::vector<const TestResult*> tests;
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      for (const TestResult& test : task.tests) tests.push_back(&test);
  return tests;
}

}  // namespace grader
