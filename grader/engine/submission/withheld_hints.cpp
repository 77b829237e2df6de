// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/submission/withheld_hints.hpp>

#include <fstream>

namespace grader {
namespace {

constexpr const char* withheld_hints_file = ".grader/withheld-hints.txt";  // a task on each line

}  // namespace

// A clone that cannot be written to still makes handouts. What assignments.ini withholds is not
// noted, so that an edit there applies at once.
void remember_withheld(const Course& course, const std::set<std::string>& tasks) {
  const std::filesystem::path file = course.root / withheld_hints_file;
  std::error_code read_only;
  std::filesystem::remove(file, read_only);
  for (const std::string& task : tasks) {
    if (course.syllabus.without_hints.contains(task)) continue;
    std::filesystem::create_directories(file.parent_path(), read_only);
    std::ofstream(file, std::ios::app) << task << "\n";
  }
}

Course with_withheld_hints(Course course) {
  const std::filesystem::path file = course.root / withheld_hints_file;
  if (!std::filesystem::is_regular_file(file)) return course;
  for (const std::string& task : lines_of(read_text(file)))
    course.syllabus.without_hints.insert(task);
  return course;
}

}  // namespace grader
