// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// In the encodings Big5, GBK and Shift JIS, the second byte of some characters equals a backslash.
// If such a character ends a // comment, the compiler treats the next line as part of the comment.
//
// Interface: swallowing_comments(text) returns the line numbers, counted from 1, of such comments
// that are followed by a line of code.
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace grader {

std::vector<std::size_t> swallowing_comments(std::string_view text);

}  // namespace grader
