// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Whose calls led to a place: the addresses that a test program sends (testkit/stack.hpp), by line.
//
// Interface: name_callers(story, program, root) takes the addresses from the story and
//   - moves what the explorer tells of a given file to the learner's line that called it
//   - puts the stack of a process that died, or was ended, into story.stack, as gdb writes one. Of
//     the samples at a time limit, it puts the stack of the busiest function first: one of
//     `task_files`, if they have one
// `sandbox`: where addr2line reads a program that nobody trusts (os/bubblewrap.hpp).
// Without addr2line, which comes with every compiler, the story stays as it is.
// Thread rule: several stories may be named at once.
#pragma once

#include <grader/engine/run/records.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

void name_callers(Story& story, const std::filesystem::path& program,
                  const std::filesystem::path& root, const std::vector<std::string>& sandbox = {},
                  const std::vector<std::string>& task_files = {});

}  // namespace grader
