// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Two kinds of copies of the course reuse given code that was compiled in the course that they were
// copied from: the copies that our end-to-end tests make, and the copy in which ./grade submit
// judges (docs/decisions/0040-the-grader-compiles-test-programs.md).
//
// Interface:
//   original_course(root)       the folder that PATINA_ORIGINAL names. Empty if that folder is
//                               `root`, or if the variable is unset, as it is outside our tests
//   submit_copy_of(root)        where ./grade submit judges. No other command builds there
//   lender_of(root)             the learner's course if `root` is its submit copy; otherwise empty
//   with_own_paths(text, root)  replaces the paths of the original's and the lender's sources in
//                               `text` with the matching paths under `root`
//
// Thread rule: no other thread may change the environment during a call.
#pragma once

#include <filesystem>
#include <string>

namespace grader {

std::filesystem::path original_course(const std::filesystem::path& root);
std::filesystem::path submit_copy_of(const std::filesystem::path& root);
std::filesystem::path lender_of(const std::filesystem::path& root);
std::string with_own_paths(std::string text, const std::filesystem::path& root);

}  // namespace grader
