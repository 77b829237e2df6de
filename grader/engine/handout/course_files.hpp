// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lists the files in a teacher's clone that belong to the course.
//
// Interface:
//   course_files(root).all        the files that git tracks, plus `added`; sorted. Excludes the
//                                 teacher's folder and `of_class`
//   course_files(root).added      new tests, given code and solutions that git does not track yet,
//                                 or ignores
//   course_files(root).left_out   other untracked files under docs/ and labs/
//   course_files(root).of_class   submissions, rosters and results (class_data.hpp)
//   course_files(root).own        the files in `all` that the teacher has added to git
//
// A teacher's clone also holds notes, grades and submissions, so an untracked file is included only
// if it is in a folder that the build reads. An editor's backup files are in none of the lists.
// Thread rule: the same as for os::run_process.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct CourseFiles {  // paths are relative to the root, with forward slashes
  std::vector<std::string> all;
  std::vector<std::string> added;
  std::vector<std::string> left_out;
  std::vector<std::string> of_class;
  std::vector<std::string> own;
};

// Throws UsageError if the course is not a git repository.
CourseFiles course_files(const std::filesystem::path& root);

}  // namespace grader
