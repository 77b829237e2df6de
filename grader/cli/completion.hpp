// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tab completion for ./grade. The shell script grader/editors/complete.sh calls this code.
//
// Interface:
//   grader '--complete=run 1a.'            prints the completions, one per line
//   completions(arguments, context, line)  completes the line's last word, which may be empty. A
//                                          completion may be followed by a tab and a description.
//                                          If there are no completions, the shell offers file names
//
// Commands, options and choices come from the argument parser, and ids come from the labs'
// manifests. The whole line is passed as one argument, so that an older grader without this option
// cannot mistake a part of it for a command.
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
