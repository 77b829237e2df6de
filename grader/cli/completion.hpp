// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a shell offers for the word that is being typed (grader/editors/complete.sh asks).
//
// Interface:
//   grader '--complete=run 1a.'             prints the completions, one a line
//   completions(arguments, context, line)   for the last word of the line, which may be empty. A
//                                           tab may follow, and what the word means. Where there
//                                           are none, the shell offers files
//
// Verbs, options and choices come from the parser, and ids from the manifests. The line is one
// argument, so that a grader that lacks this option finds no verb in it.
// Invariant: nothing is built, run or written.
// Thread rule: the main thread.
#pragma once

#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>

#include <string_view>

namespace grader {

inline constexpr std::string_view completion_option = "--complete=";

std::vector<std::string> completions(const Arguments& arguments, Context& context,
                                     const std::string& line);

}  // namespace grader
