// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Some of the grader's tests work in a copy of the course. This file finds the original clone, so
// that the copy can reuse the given code that was compiled there
// (docs/decisions/0040-the-grader-compiles-test-programs.md).
//
// Interface:
//   original_course(root)       the folder that PATINA_ORIGINAL names. Empty if that folder is
//                               `root`, or if the variable is unset, as it is outside our tests
//   with_own_paths(text, root)  replaces the paths of the original's sources in `text` with the
//                               matching paths under `root`
//
// Thread rule: no other thread may change the environment during a call.
#pragma once

#include <filesystem>
#include <string>

namespace grader {

std::filesystem::path original_course(const std::filesystem::path& root);
std::string with_own_paths(std::string text, const std::filesystem::path& root);

}  // namespace grader
