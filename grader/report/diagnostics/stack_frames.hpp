// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Summarises stack traces, to show where a program was when it reached its time limit.
//
// Interface (`text` is the output of tidy_stacks, and `files` are the task's files):
//   course_frames(text)            the frames in the course's files, innermost first
//   plain_stacks(text)             the stacks with only those frames; the unchanged text if there
//                                  are none
//   own_frame(text, files)         the first frame in `files`. Failing that, the first in the
//                                  learner's other files, and then the first in the reference's
//   busiest_stack(samples, files)  finds the function that appears most often in the sampled
//                                  stacks, preferring files as own_frame does, and returns one
//                                  stack that contains it. If a caller and its callee tie, the
//                                  callee wins. Empty if no sample has an own_frame
// Thread rule: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct StackFrame {
  std::string function;  // without types and arguments; a lambda counts as the function around it
  std::string place;     // "file:line"
};

std::vector<StackFrame> course_frames(std::string_view tidy_text);
std::string plain_stacks(std::string_view tidy_text);
std::optional<StackFrame> own_frame(std::string_view tidy_text,
                                    const std::vector<std::string>& task_files);
std::string busiest_stack(const std::vector<std::vector<StackFrame>>& samples,
                          const std::vector<std::string>& task_files);

}  // namespace grader
