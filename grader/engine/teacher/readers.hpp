// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Declares the helper functions of read_teacher_folder(). Paths are relative to the course's root.
//
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader {

inline constexpr const char* assignments_file = "teacher/assignments.ini";
inline constexpr const char* private_tests_folder = "teacher/tests/";

Syllabus read_assignments(const Course& course);
void read_private_tests(const Course& course, const std::string& file, Syllabus& syllabus);

// The file's text in UTF-8 with LF line endings, however it was saved.
std::string teacher_text(const Course& course, const std::string& file);
UsageError mistake_at(const std::string& file, std::size_t line, const std::string& sentence);
// Parses a number from 1 to 1000. Returns 0 for anything else.
int small_number_in(const std::string& word);

}  // namespace grader
