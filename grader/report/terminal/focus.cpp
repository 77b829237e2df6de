// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/focus.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/layout.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <cassert>
#include <cstdlib>

namespace grader {
namespace {

bool breaks_rule_of_cost(const TestResult& test) {
  const std::string& rule = test.broken_rule.empty() ? test.rule : test.broken_rule;
  return test.verdict == Verdict::wrong &&
         (rule.ends_with(".cost") || rule == "mvcc.read-work" || rule == "mvcc.request-work");
}

}  // namespace

std::vector<const TestResult*> open_tests(const RunResult& run) {
  std::vector<const TestResult*> open;
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      for (const TestResult& test : task.tests)
        if (test.verdict != Verdict::pass && test.verdict != Verdict::skipped)
          open.push_back(&test);
  return open;
}

const TestResult* most_direct_failure(const RunResult& run) {
  const auto distance = [](const TestResult& test) {
    const auto events = test.options.find("events");
    const bool is_simulated = events != test.options.end();
    return std::pair(test.visibility,
                     is_simulated ? std::strtoll(events->second.c_str(), nullptr, 10) : 0);
  };
  const TestResult* best = nullptr;
  for (const TestResult* test : open_tests(run))
    if (is_red(test->verdict) && (best == nullptr || distance(*test) < distance(*best)))
      best = test;
  if (best == nullptr || best->verdict != Verdict::timeout) return best;
  const TestResult* with_cause = nullptr;
  for (const TestResult* test : open_tests(run)) {
    if (test->task != best->task || test->visibility != best->visibility) continue;
    if (breaks_rule_of_cost(*test)) return test;
    if (!is_red(test->verdict) || test->verdict == Verdict::timeout) continue;
    if (with_cause == nullptr || distance(*test) < distance(*with_cause)) with_cause = test;
  }
  return with_cause != nullptr ? with_cause : best;
}

RunResult only_test(const RunResult& run, const std::string& id) {
  RunResult one = run;
  for (LabResult& lab : one.labs) {
    for (TaskResult& task : lab.tasks)
      std::erase_if(task.tests, [&](const TestResult& test) { return test.id != id; });
    std::erase_if(lab.tasks, [](const TaskResult& task) { return task.tests.empty(); });
  }
  std::erase_if(one.labs, [](const LabResult& lab) { return lab.tasks.empty(); });
  assert(!one.labs.empty());
  return one;
}

std::string page_of_tests(const RunResult& run, std::size_t first, std::size_t count,
                          std::size_t columns) {
  const auto tests = tests_of(run);
  const std::size_t end = std::min(first + count, tests.size());
  std::string text;
  for (std::size_t i = first; i < end; ++i) {
    const TestResult& test = *tests[i];
    const std::string line =
        fmt::format("{:<8}{:<16}{}", test.id, to_string(test.verdict), translated(test.title));
    text += shorten(line, columns) + "\n";
  }
  if (end - first == tests.size()) return text;
  return text + shorten(say("watch.page", first + 1, end, tests.size()), columns) + "\n";
}

}  // namespace grader
