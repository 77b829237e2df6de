// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What to do about the compiler errors that beginners meet most, in GCC's words or in clang's.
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
