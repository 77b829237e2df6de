// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/failing_test.hpp>

#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>

#include <vector>

namespace grader {
namespace {

// A test's body ends with a brace in the first column.
bool is_in_body(const Course& course, const SourceTest& test, int line) {
  const std::vector<std::string> lines = lines_of(read_text(course.root / test.file));
  for (int number = test.line; number <= std::ssize(lines); ++number) {
    if (number == line) return true;
    if (lines[static_cast<std::size_t>(number - 1)] == "}") break;
  }
  return false;
}

}  // namespace

std::string test_behind_error(const Course& course, const Task& task, const CompilerError& error) {
  if (error.test_file.empty()) return "";
  for (const SourceTest& test : scan_task_tests(course, task).tests)
    if (!test.is_hidden && test.file == error.test_file &&
        is_in_body(course, test, static_cast<int>(error.test_line)))
      return test.id;
  return "";
}

}  // namespace grader
