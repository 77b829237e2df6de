// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What every program of the grader does before and after its verb.
//
// Interface:
//   prepare_context(typed)                finds the course, and loads the sentences of the language
//   declare_general_options(arguments..)  --color and --lang
//   run_guarded(program, count, words)    turns an exception into a sentence and an exit code
//   start_larger_program(variable)        starts ./grade again with the words that were typed. The
//                                         variable asks bootstrap.sh for a program (decision 0039)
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
