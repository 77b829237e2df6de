// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lists the files of a course that can change a verdict: all inputs of the build, and the grader's
// code that builds, runs and judges.
//
// Interface: verdict_inputs(root), relative to the root.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace grader {

std::set<std::string> verdict_inputs(const std::filesystem::path& root);

}  // namespace grader
