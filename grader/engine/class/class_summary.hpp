// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes the summary that the command `class` prints when it has finished.
//
// Interface: class_summary(outcome, folder) says what has changed, where the files are, and finally
// what the teacher still has to do.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_folder.hpp>

namespace grader {

std::string class_summary(const ClassOutcome& outcome, const std::filesystem::path& folder);

}  // namespace grader
