// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the learner's line that caused an error which the compiler or the linker reports elsewhere.
//
// Interface: trace_to_learner(course, task, output, error). `error` is the first error in the
// build's `output`. The function changes the error's location to the learner's line, and adds a
// suggested fix. The error's excerpt then shows that line, followed by the compiler's own excerpt.
// If no line is found, the error keeps its location, and the suggestion names the task's file.
// An error in a learner's file keeps its location too, if a deleted line of that file explains it.
//
// Invariant: a mistake is blamed only if it can cause this kind of error. For example, a harmless
// #include inside a namespace is not blamed for an unrelated error.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/diagnostics/compiler_error.hpp>

namespace grader {

void trace_to_learner(const Course& course, const Task& task, const std::string& output,
                      CompilerError& error);

}  // namespace grader
