// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A workshop's guests may write a helper of the reference, which an ordinary starter leaves out.
//
// Interface:
//   with_blank_helper(text, function, task)   the text with a solution's markers around the body of
//                                             this function, so that strip() leaves a stub
//
// The function's short contract replaces the comment above it, which explains the solution. Its
// head is one line. A text without such a function stays as it is.
// Thread rule: the main thread, because the contract is taken in English.
#pragma once

#include <string>

namespace grader {

std::string with_blank_helper(const std::string& text, const std::string& function,
                              const std::string& task);

}  // namespace grader
