// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/teacher/teacher.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>

namespace grader {

std::map<std::string, std::string> hidden_failures(const Course& course, const RunResult& run) {
  RunResult shown = run;
  for (LabResult& lab : shown.labs) {
    for (TaskResult& task : lab.tasks) {
      std::erase_if(task.tests, [](const TestResult& test) {
        return test.visibility == Visibility::open || !is_red(test.verdict) ||
               test.verdict == Verdict::refused;
      });
      for (TestResult& test : task.tests) test.visibility = Visibility::open;
    }
  }
  shown = told(shown);
  std::map<std::string, std::string> reports;
  for (const TestResult* test : tests_of(shown)) {
    std::string text = plain_story(shown, course, *test);
    // Drop the suggested commands at the end: they would test the teacher's files, not the
    // learner's.
    if (const auto command = text.rfind("./grade run " + test->id); command != std::string::npos)
      text.resize(text.rfind("\n\n", command) + 1);
    for (const PrivateTest& added : course.syllabus.tests) {
      for (std::size_t at = text.find(added.place); at != std::string::npos && !added.file.empty();
           at = text.find(added.place, at + added.file.size()))
        text.replace(at, added.place.size(), added.file);
    }
    reports[test->id] = text + "\n";
  }
  return reports;
}

}  // namespace grader
