// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a task amounts to, for every report.
//
// Interface:
//   count(course, task, visibility)   how many tests passed, were judged, and are there in all
//   count(course, task, visibility, rule)   the same for the tests of one rule
//   verdict_of(task)                  the verdict that stands for the task: the worst there is
//   shows_rules(task, wants_all)      does a table of points have a row for each of its rules?
//   rule_text(rule)                   the rule's id, and the test that blocks its points
//   points_text(rule), points_text(task)    "12/20", or "at most 12/20" and "3 or 0" if tests that
//                                     did not run can still take points away. "-" for a task of
//                                     which only some tests were asked for
//   points_text(course, lab)          the lab's points and its bonus, and which tasks they are of
//   undecided_notes(lab)              sentences that say which points can still be taken away
//   why_no_points(task, test)         why a test that passes earns nothing; otherwise empty
//   tests_of(run)                     every test, in order
//
// Invariants: passed <= judged <= all. A test that this mode skips was not judged.
// Thread rule: pure functions.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

namespace grader {

struct Count {
  int passed = 0;
  int judged = 0;
  int all = 0;  // of the course

  bool is_whole() const { return judged == all; }
};

Count count(const Course& course, const TaskResult& task, Visibility visibility,
            std::string_view rule = "");
Verdict verdict_of(const TaskResult& task);

bool shows_rules(const TaskResult& task, bool wants_all = false);
std::string rule_text(const RuleResult& rule);
std::string points_text(const RuleResult& rule);
std::string points_text(const TaskResult& task);
std::string points_text(const Course& course, const LabResult& lab);
std::vector<std::string> undecided_notes(const LabResult& lab);
std::string why_no_points(const TaskResult& task, const TestResult& test);

// Every test of the run, in order.
std::vector<const TestResult*> tests_of(const RunResult& run);

}  // namespace grader
