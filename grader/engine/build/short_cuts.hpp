// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The texts that a preview compiles in place of the real ones, so that an edit emits fewer
// functions (docs/decisions/0083-a-preview-comes-first.md).
//
// Interface:
//   with_one_test(text, id)        a test file without its other TEST_CASEs
//   split_header(text, path)       a header of inline functions as declarations, and a source with
//                                  their bodies. Nothing if the header has any other code that runs
//
// Invariants: all code keeps its file and line. The declarations stay the same while only bodies
// and comments change, so whatever includes them is not compiled again. They are empty in the
// source with the bodies, which may therefore go on to include any header. Thread rule: pure.
#pragma once

#include <optional>
#include <string>

namespace grader {

struct SplitHeader {
  std::string declarations;
  std::string definitions;
};

std::string with_one_test(const std::string& text, const std::string& id);
std::optional<SplitHeader> split_header(std::string text, const std::string& path);

}  // namespace grader
