// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads the folder teacher/, where a teacher keeps assignments and private tests (docs/courses.md).
//
// Interface:
//   read_teacher_folder(course)      the teacher's assignments and private tests. REQUIRES:
//                                    `course` has not been modified since it was loaded
//   assignment_named(course, name)   the assignment, or a UsageError that lists the valid names
//   require_listed_tests(course, ..) throws if these labs have a test that lab.json does not list
//   hidden_failures(course, run)     the whole report of each hidden test that failed, by its id.
//                                    REQUIRES: `run` has not gone through told() (report/told.hpp),
//                                    which removes the details of hidden tests
//
// A mistake in a file is a UsageError that names the line and suggests a fix. Nothing is written.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

namespace grader {

Syllabus read_teacher_folder(const Course& course);
const Assignment& assignment_named(const Course& course, const std::string& name);
void require_listed_tests(const Course& course, const std::vector<const Test*>& tests);
std::map<std::string, std::string> hidden_failures(const Course& course, const RunResult& run);

}  // namespace grader
