// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The setup and error handling that all of the grader's programs share.
//
// Interface:
//   prepare_context(typed)                finds the course, and loads the messages in the chosen
//                                         language
//   declare_general_options(arguments..)  declares --color and --lang
//   run_guarded(program, count, words)    runs `program`, and turns an exception into an error
//                                         message and an exit code
//   start_larger_program(variable)        runs ./grade again with the same arguments, and with the
//                                         environment variable `variable` set. That makes
//                                         bootstrap.sh choose a larger program (decision 0039)
//
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>

#include <string>
#include <vector>

namespace grader {

inline constexpr const char* for_everyday = "PATINA_EVERYDAY";
inline constexpr const char* for_learner = "PATINA_LEARNER";
inline constexpr const char* for_staff = "PATINA_WHOLE";

Context prepare_context(const std::vector<std::string>& typed);
void declare_general_options(Arguments& arguments, Context& context);
int run_guarded(int (*program)(int, char**), int count, char** words);
[[noreturn]] void start_larger_program(const char* variable);

}  // namespace grader
