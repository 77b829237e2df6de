// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The book links to files that a handout leaves out, such as the code of a later lab.
//
// Interface:
//   unlink_missing_files(root, files)   in the pages among `files`, replaces each link to such a
//                                       file or folder of the course with the link's text
// Thread rule: as the file system.
#pragma once

#include <grader/engine/handout/contents.hpp>

namespace grader {

void unlink_missing_files(const std::filesystem::path& root, std::vector<HandoutFile>& files);

}  // namespace grader
