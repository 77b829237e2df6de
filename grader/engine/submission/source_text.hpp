// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Normalises the text of a source file, so that it does not matter how an editor has saved it.
//
// Interface:
//   as_source(bytes)       converts to UTF-8 if a byte order mark names the encoding; other bytes
//                          pass through. Converts line endings to LF, and removes the mark and
//                          trailing padding. The check for forbidden code (the gate) and the
//                          compiler then see the same lines
//   is_same_code(a, b)     are two such texts equal, ignoring white space?
//
// Thread rule: pure.
#pragma once

#include <string>
#include <string_view>

namespace grader {

std::string as_source(std::string_view bytes);
std::string checksum_of_code(std::string_view bytes);  // ignores comments and layout
bool is_same_code(std::string_view one, std::string_view other);

}  // namespace grader
