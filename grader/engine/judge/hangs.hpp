// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decides when a test may get less than its whole time limit, so that a run of code that hangs
// stays short (decision 0102). All programs and workers of a run share one Hangs.
//
// Interface:
//   note(test, result)          records the result of a test that has run
//   may_shorten(task, test)     have three tests of the task hung, and is the test's rule lost?
//
// Invariant: may_shorten() is true only for a test that can no longer earn points. The points
// therefore depend neither on the order of the tests nor on the number of workers.
// Thread rule: any thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

#include <map>
#include <mutex>
#include <set>
#include <string>

namespace grader {

class Hangs {
 public:
  void note(const Test& test, const TestResult& result) {
    const Verdict verdict = result.verdict;
    if (verdict == Verdict::pass || verdict == Verdict::grader_error) return;
    const std::lock_guard lock(mutex_);
    Failures& failures = by_task_[test.task];
    failures.lost_rules.insert(test.rule);
    const bool is_proved = test.flavour == Flavour::explore && !result.choices.empty();
    if (!is_proved && (verdict == Verdict::deadlock || verdict == Verdict::timeout))
      ++failures.hung;
  }

  // In a project, each test earns its own points.
  bool may_shorten(const Task& task, const Test& test) {
    const std::lock_guard lock(mutex_);
    const Failures& failures = by_task_[task.id];
    return !task.is_project && failures.hung >= hung_max && failures.lost_rules.contains(test.rule);
  }

 private:
  static constexpr int hung_max = 3;

  struct Failures {
    int hung = 0;
    std::set<std::string> lost_rules;
  };

  std::mutex mutex_;
  std::map<std::string, Failures> by_task_;
};

}  // namespace grader
