// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/teacher_records.hpp>
#include <grader/engine/submission/withheld_hints.hpp>

namespace grader {

// What assignments.ini withholds is not recorded, so that an edit of that file takes effect at
// once.
void remember_withheld(const Course& course, const Syllabus& handed) {
  const auto record = [&](const char* name, std::set<std::string> tasks,
                          const std::set<std::string>& by_file) {
    for (const std::string& task : by_file) tasks.erase(task);
    record_lines(course.root, name, tasks);
  };
  record(withheld_hints_record, handed.without_hints, course.syllabus.without_hints);
  record(withheld_answers_record, handed.without_answers, course.syllabus.without_answers);
}

Course with_withheld_hints(Course course) {
  course.syllabus.without_hints.merge(recorded_lines(course.root, withheld_hints_record));
  course.syllabus.without_answers.merge(recorded_lines(course.root, withheld_answers_record));
  return course;
}

}  // namespace grader
