// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lists the files in a teacher's clone that belong to the course.
//
// Interface:
//   course_files(course).all        the course's files, and `needed`; sorted
//   course_files(course).needed     the teacher's own files that are part of a lab (own_files.hpp)
//   course_files(course).left_out   the teacher's other files
//   course_files(course).of_class   submissions, rosters and results (class_data.hpp)
//
// The teacher's folder and an editor's backup files are in none of the lists.
// Thread rule: the same as for os::run_process.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <vector>

namespace grader {

struct CourseFiles {  // paths are relative to the root, with forward slashes
  std::vector<std::string> all;
  std::vector<std::string> needed;
  std::vector<std::string> left_out;
  std::vector<std::string> of_class;
};

// Throws UsageError if the course is not a git repository.
CourseFiles course_files(const Course& course);

}  // namespace grader
