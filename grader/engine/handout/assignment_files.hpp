// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Selects and generates the files that a handout or a package gets from the teacher's folder
// (docs/decisions/0077).
//
// Interface:
//   derived_syllabus(syllabus)           the file that lists the assignments, in the format that
//                                        read_syllabus() reads
//   assignment_files(course, syllabus)   that list, a README made from it, and the files that it
//                                        names. Throws UsageError if one of these files may hold
//                                        students' data (class_data.hpp)
//   files_for_learners(syllabus)         maps each file's path in the handout to the teacher's path
//   with_assigned_points(course, ..)     a lab's README with the teacher's points in its table
//
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/handout/contents.hpp>

namespace grader {

HandoutFile derived_syllabus(const Syllabus& syllabus);
std::vector<HandoutFile> assignment_files(const Course& course, const Syllabus& syllabus);
std::map<std::string, std::string> files_for_learners(const Syllabus& syllabus);
std::string with_assigned_points(const Course& course, const Syllabus& syllabus,
                                 const std::string& page);

}  // namespace grader
