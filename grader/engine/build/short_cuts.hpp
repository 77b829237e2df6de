// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates reduced source files for a preview, the quick run of a few tests after a save. The
// preview compiles them in place of the real files, so that the compiler has fewer functions to
// generate (docs/decisions/0083-a-preview-comes-first.md).
//
// Interface:
//   with_only_tests(text, ids)     a test file without its other TEST_CASEs
//   split_header(text, path)       splits a header of inline functions into declarations and a
//                                  source file with the bodies. Returns nullopt if the header has
//                                  any other executable code
//
// Invariants: all code keeps its file name and line number. The declarations do not change when
// only function bodies or comments are edited, so the files that include them are not recompiled.
// The source file with the bodies defines a macro that hides the generated declarations. That file
// can therefore include other headers at its end without seeing its own declarations twice.
// Thread rule: pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace grader {

struct SplitHeader {
  std::string declarations;
  std::string definitions;
};

std::string with_only_tests(const std::string& text, const std::vector<std::string>& ids);
std::optional<SplitHeader> split_header(std::string text, const std::string& path);

}  // namespace grader
