// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates the reduced sources that a preview compiles in place of the real files, so that the
// compiler emits fewer functions after an edit (docs/decisions/0083-a-preview-comes-first.md).
//
// Interface:
//   with_one_test(text, id)        a test file without its other TEST_CASEs
//   split_header(text, path)       splits a header of inline functions into declarations and a
//                                  source file with the bodies. Returns nullopt if the header has
//                                  any other executable code
//
// Invariants: all code keeps its file name and line number. The declarations do not change when
// only function bodies or comments are edited, so the files that include them are not recompiled.
// In the source file with the bodies, a macro turns the declarations off, so that file can include
// any header afterwards.
// Thread rule: pure.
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
