// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The clone from which one of our tests has copied this course. The copy shares its compiled given
// code (docs/decisions/0040-the-grader-compiles-test-programs.md).
//
// Interface:
//   original_course(root)       the folder that PATINA_ORIGINAL names; empty if that is `root`, or
//                               if there is none, as for every user
//   with_own_paths(text, root)  replaces the paths of the original's sources by those of this
//   course
//
// Thread rule: as the environment.
#pragma once

#include <filesystem>
#include <string>

namespace grader {

std::filesystem::path original_course(const std::filesystem::path& root);
std::string with_own_paths(std::string text, const std::filesystem::path& root);

}  // namespace grader
