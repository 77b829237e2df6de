// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds and checks the files that a learner adds to a lab's src/. The same rules apply on the
// learner's machine and in judge mode.
//
// Interface:
//   included_names(text)                    the headers named in the text's #include lines
//   is_foreign_header(course, lab, name)    does #include <name> find a system header, or a header
//                                           of the course in this lab or an earlier one?
//   trouble_with_added(course, lab, place)  why an added file with the path `place` is refused;
//                                           empty if it is allowed
//   files_in_use(course, lab, tree)         the tasks' files, the .cpp files, and the files that
//                                           these include, relative to the course's root
//
// src/ comes before all given code on the include path, so an added file with the name of a system
// header or a course header would hide that header. Such a file is refused. File names are also
// passed to CMake, so they must not contain characters that CMake expands.
// Thread rule: no shared mutable state; the functions only read files.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/course/request.hpp>

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct IncludedName {
  std::string name;
  bool is_quoted = false;
};

std::vector<IncludedName> included_names(std::string_view text);
bool is_foreign_header(const Course& course, const Lab& lab, const std::string& name);
std::string trouble_with_added(const Course& course, const Lab& lab, const std::string& place);
std::set<std::string> files_in_use(const Course& course, const Lab& lab, Tree tree);
// Returns the files of one task, and the files in its lab's src/ that they include. An included
// file comes after the file that first includes it.
std::vector<std::string> files_reached(const Course& course, const Task& task, Tree tree);

}  // namespace grader
