// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Suggests a fix for the compiler errors that beginners meet most often. It recognises the messages
// of both GCC and clang.
//
// Interface: advice_for(course, error) is one sentence. It is empty for an error of another kind,
// and for one outside the learner's files.
// Thread rule: reads the error's file.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/diagnostics/compiler_error.hpp>

#include <string>

namespace grader {

std::string advice_for(const Course& course, const CompilerError& error);

}  // namespace grader
