// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/report/races.hpp>

#include <algorithm>

namespace grader {
namespace {

bool is_for_tsan(const Test& test) {
  const auto& modes = test.modes;
  return test.flavour == Flavour::threads &&
         (modes.empty() || std::find(modes.begin(), modes.end(), "tsan") != modes.end());
}

bool has_passed(const Course& course, const TaskResult& task) {
  return task.tests.size() == course.tests_of(*course.task(task.id)).size() &&
         std::all_of(task.tests.begin(), task.tests.end(), [](const TestResult& test) {
           return test.verdict == Verdict::pass || test.verdict == Verdict::skipped;
         });
}

}  // namespace

bool has_threads(const Course& course, const Task& task) {
  const auto tests = course.tests_of(task);
  return std::any_of(tests.begin(), tests.end(),
                     [](const Test* test) { return is_for_tsan(*test); });
}

std::string race_advice(const RunResult& run, const Course& course) {
  if (run.tree != "labs" || run.sanitize != "none") return "";
  std::string ids;
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      if (const Task* const entry = course.task(task.id);
          entry != nullptr && has_passed(course, task) && has_threads(course, *entry))
        ids += " " + task.id;
  return ids.empty() ? "" : say("report.races", ids.substr(1));
}

}  // namespace grader
