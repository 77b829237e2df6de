// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the files in a teacher's clone that may hold a class's submissions, roster or results, so
// that they are not handed out by accident.
//
// Interface: class_data_among(root, paths) decides by a file's name, its contents and the files
// around it. If in doubt, an archive or a table counts as class data: a file that is missing from a
// handout is easy to add, but a leak cannot be undone.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace grader {

std::set<std::string> class_data_among(const std::filesystem::path& root,
                                       const std::set<std::string>& paths);

}  // namespace grader
