// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>

#include <algorithm>

namespace grader {

namespace {

// What a task of a growing lab still lacks (tests, files, mutants) is one note, and no findings:
// others can build on the lab before all of it is written.
void forgive_growing(const Lab& lab, CheckReport& report) {
  const auto is_of_a_task = [&](const Finding& finding) {
    return std::any_of(lab.tasks.begin(), lab.tasks.end(),
                       [&](const Task& task) { return task.id == finding.place; });
  };
  const std::size_t missing = std::erase_if(report.findings, is_of_a_task);
  int points = 0;
  for (const Task& task : lab.tasks) points += task.is_core ? task.points : 0;
  if (points == 100 && missing == 0)
    report.add("labs/" + lab.folder + "/lab.json", say("check.grown"));
  else
    report.notes.push_back(say("check.growing", lab.id, points, missing));
}

}  // namespace

CheckReport check_course(const Course& course) {
  CheckReport report;
  for (const auto check :
       {check_manifest, check_tests, check_named_rules, check_starters, check_proofs, check_pages,
        check_steps, check_book, check_catalogue, check_style, check_words, check_awaits,
        check_rooms, check_translations})
    check(course, report);
  for (const Lab& lab : course.labs)
    if (lab.is_growing) forgive_growing(lab, report);
  return report;
}

}  // namespace grader
