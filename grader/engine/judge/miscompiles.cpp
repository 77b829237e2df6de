// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/awaits.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/miscompiles.hpp>
#include <grader/report/told.hpp>

#include <algorithm>

namespace grader {
namespace {

// Larger files are skipped, because the search can take quadratic time. A task's file normally has
// about 10 KB, but a submitted one may be huge.
constexpr std::uintmax_t searched_bytes_max = 50'000;

// Returns a warning about the task's first co_await in braces, or "".
std::string caution_about(const Course& course, const Task& task) {
  for (const std::string& name : task.files) {
    const std::string file = "labs/" + course.lab_of(task).folder + "/" + name;
    std::error_code absent;
    if (std::filesystem::file_size(course.root / file, absent) > searched_bytes_max) continue;
    const std::vector<unsigned> lines = awaits_in_braces(read_text(course.root / file));
    if (!lines.empty()) return say("gcc.in-braces", file, lines.front());
  }
  return "";
}

bool is_leak_verdict(const TestResult& test) { return test.verdict == Verdict::leak; }

}  // namespace

void note_miscompiles(const Course& course, RunResult& run) {
  for (LabResult& lab : run.labs) {
    for (TaskResult& task : lab.tasks) {
      if (std::ranges::none_of(task.tests, is_leak_verdict)) continue;
      const std::string caution = caution_about(course, *course.task(task.id));
      for (TestResult& test : task.tests)
        if (is_leak_verdict(test)) test.caution = caution;
    }
  }
}

}  // namespace grader
