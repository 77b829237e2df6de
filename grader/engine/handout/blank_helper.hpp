// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Turns a helper function of the reference into a stub for a workshop's participants to write. An
// ordinary starter leaves such helpers out.
//
// Interface:
//   with_blank_helper(text, function, task)   the text with solution markers around the body of
//                                             this function, so that strip() leaves a stub
//
// The comment above the function explains the solution, so it is replaced by the function's short
// contract. The function's signature must be on one line. A text without the function is unchanged.
// Thread rule: the main thread, because it switches the message language to English for the
// contract.
#pragma once

#include <string>

namespace grader {

std::string with_blank_helper(const std::string& text, const std::string& function,
                              const std::string& task);

}  // namespace grader
