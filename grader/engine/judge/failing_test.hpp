// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the test whose code led the compiler to an error.
//
// A mistake in a template shows only in the test that instantiates it, but no test of that file can
// be built. The report may then show the error under the title of a test that has no part in it.
//
// Interface: test_behind_error(course, task, error) returns the id of the public test of `task`
// that instantiated the template with this error, or an empty string.
// Thread rule: any thread. Files are only read.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/diagnostics/compiler_error.hpp>

#include <string>

namespace grader {

std::string test_behind_error(const Course& course, const Task& task, const CompilerError& error);

}  // namespace grader
