// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/submission/stamp.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// Has the learner edited the task? An untouched starter gets no points from any version of the
// tests.
bool was_begun(const Course& course, const Task& task, const Receipt& receipt) {
  return std::ranges::any_of(task.files, [&](const std::string& file) {
    const std::string place = "labs/" + course.lab_of(task).folder + "/" + file;
    return std::ranges::count(receipt.missing, place) == 0 &&
           std::ranges::count(receipt.unchanged, place) == 0;
  });
}

}  // namespace

void note_other_tests(const Course& course, const std::string& own, JudgedHandedIn& judged) {
  RunResult& run = judged.judgement.run;
  for (const LabResult& lab : run.labs) {
    for (const TaskResult& task : lab.tasks) {
      if (task.score == task.max) continue;
      std::set<std::string> passed;
      for (const TestResult& test : task.tests)
        if (test.verdict == Verdict::pass) passed.insert(test.id);
      const std::vector<std::string> others = other_tests(judged.stamp, own, task.id, passed);
      if (is_newly_assigned(judged.stamp, own, task.id))
        run.receipt.notes.push_back(say("class.newly-assigned", task.id));
      else if (!others.empty() && was_begun(course, *course.task(task.id), run.receipt))
        run.receipt.notes.push_back(say("class.other-tests", task.id, version_in(judged.stamp),
                                        version_in(own),
                                        fmt::format("{}", fmt::join(others, "; "))));
      else
        continue;
      judged.with_other_tests.insert(task.id);
    }
  }
}

void settle_other_tests(const JudgedHandedIn& judged, const ClassRow& published, ClassRow& row) {
  if (row.review != other_tests_review || !published.review.empty()) return;
  if (published.submission != row.submission || published.score.empty()) return;
  const std::string pass(to_string(Verdict::pass));
  for (const auto& [test, verdict] : row.verdicts) {
    if (!judged.with_other_tests.contains(test.substr(0, test.find('.')))) continue;
    const auto before = published.verdicts.find(test);
    const bool had_failed = before != published.verdicts.end() && before->second != pass;
    if (verdict != pass && verdict != to_string(Verdict::skipped) && !had_failed) return;
  }
  row.review.clear();
}

}  // namespace grader
