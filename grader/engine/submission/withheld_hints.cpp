// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/submission/withheld_hints.hpp>

#include <algorithm>
#include <fstream>

namespace grader {

// Write errors are ignored, so that a read-only clone can still make handouts. Hints that
// assignments.ini withholds are not recorded, so that an edit of that file takes effect at once.
bool remember_withheld(const Course& course, const std::set<std::string>& tasks) {
  const std::filesystem::path file = course.root / withheld_hints_file;
  const std::set<std::string> earlier = with_withheld_hints(course).syllabus.without_hints;
  std::error_code read_only;
  for (const std::string& task : tasks) {
    if (earlier.contains(task)) continue;
    std::filesystem::create_directories(file.parent_path(), read_only);
    std::ofstream(file, std::ios::app) << task << "\n";
  }
  return std::ranges::any_of(earlier, [&](const std::string& task) {
    return !tasks.contains(task) && !course.syllabus.without_hints.contains(task);
  });
}

Course with_withheld_hints(Course course) {
  const std::filesystem::path file = course.root / withheld_hints_file;
  if (!std::filesystem::is_regular_file(file)) return course;
  for (const std::string& task : lines_of(read_text(file)))
    course.syllabus.without_hints.insert(task);
  return course;
}

}  // namespace grader
