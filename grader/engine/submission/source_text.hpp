// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The text of a source file, however an editor has saved it.
//
// Interface:
//   as_source(bytes)       in UTF-8 if it was in UTF-16, with line feeds, and without a byte order
//                          mark or padding at its end. The gate and the compiler see the same lines
//   is_same_code(a, b)     do two such texts differ in white space at most?
//
// Thread rule: pure.
#pragma once

#include <string>
#include <string_view>

namespace grader {

std::string as_source(std::string_view bytes);
std::string checksum_of_code(std::string_view bytes);  // whatever its comments and layout
bool is_same_code(std::string_view one, std::string_view other);

}  // namespace grader
