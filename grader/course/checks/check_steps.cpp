// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A rule earns points only if all its tests pass, and its tests may belong to several steps of a
// task. This file checks that a learner who has done half of a core task does not earn next to
// nothing (docs/decisions/0098). The steps are those of hints.md.
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/hint_steps.hpp>

#include <set>

namespace grader {
namespace {

// A test passes after the last step that lists it, and a hidden test together with its sibling. A
// test that no step lists passes only when the task is finished.
bool passes_after_steps(const std::vector<HintStep>& steps, std::size_t done, const Test& test) {
  const std::string& id = test.is_hidden ? test.sibling : test.id;
  for (std::size_t count = steps.size(); count > 0; --count)
    if (steps[count - 1].tests.contains(id)) return count <= done;
  return false;
}

void check_half_done(const Course& course, const Task& task, const std::vector<HintStep>& steps,
                     CheckReport& report) {
  const std::size_t half = (steps.size() + 1) / 2;
  const std::vector<const Test*> tests = course.tests_of(task);
  std::set<std::string> unfinished_rules;
  for (const Test* test : tests)
    if (!passes_after_steps(steps, half, *test)) unfinished_rules.insert(test->rule);
  int earned = 0;
  int all = 0;
  for (const Test* test : tests) {
    all += test->weight;
    if (!unfinished_rules.contains(test->rule)) earned += test->weight;
  }
  if (earned * 10 < all)
    report.add(task.id, say("check.half-done", steps[half - 1].name, earned, all));
}

}  // namespace

void check_steps(const Course& course, CheckReport& report) {
  for (const Lab& lab : course.labs) {
    auto steps = read_hint_steps(course.root, lab);
    for (const Task& task : lab.tasks)
      if (task.is_core && steps[task.id].size() > 1)
        check_half_done(course, task, steps[task.id], report);
  }
}

}  // namespace grader
